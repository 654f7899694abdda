namespace KvHttp.Batches;

/// <summary>Ends the parsing of a batch at its first fault.</summary>
internal sealed class BatchException(string detail) : Exception(detail)
{
    public BatchException(ProblemDocument problem)
        : this(problem.Detail) => Problem = problem;

    /// <summary>Null = the body is malformed, as the message says.</summary>
    public ProblemDocument? Problem { get; }

    /// <summary>The field at fault; null = the one that is being read.</summary>
    public string? Member { get; init; }
}
