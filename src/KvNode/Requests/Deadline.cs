namespace KvNode.Requests;

/// <summary>A coordinator's time is up.</summary>
internal sealed class Deadline
{
    public static readonly Deadline Passed = new();

    private Deadline()
    {
    }

    public static string Explain(TimeSpan timeout) => $"no answer within {timeout.TotalMilliseconds} ms";
}
