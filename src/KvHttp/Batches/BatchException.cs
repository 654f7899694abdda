using KvHttp.Responses;

namespace KvHttp.Batches;

/// <summary>Ends the parsing of a batch at its first fault.</summary>
internal sealed class BatchException(ProblemDocument problem) : Exception(problem.Detail)
{
    public BatchException(string detail)
        : this(Problems.BadBatch(detail))
    {
    }

    public ProblemDocument Problem => problem;

    /// <summary>The member at fault; null = the one that is being read.</summary>
    public string? Member { get; init; }
}
