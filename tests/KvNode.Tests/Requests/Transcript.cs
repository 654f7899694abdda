namespace KvNode.Tests.Requests;

/// <summary>What a core has done, as one line for a table. A number stands for a version.</summary>
internal sealed class Transcript
{
    private readonly List<string> _steps = [];

    public static string Letters(IEnumerable<int> replicas) => string.Concat(replicas.Select(at => (char)('a' + at)));

    public void Add(string step) => _steps.Add(step);

    public void Add(ClientReply reply) => Add(Describe(reply));

    public static string Describe(ClientReply reply) => reply switch
    {
        Written written => $"written {written.Version.Milliseconds}",
        Added added => $"sum {added.Value}" + (added.Tag is { } tag ? $" tag {tag.Milliseconds}" : ""),
        NotAdded refused => refused.Reason.ToString(),
        ConditionFailed => "condition failed",
        NotEnoughReplicas failure => failure.OutcomeUnknown ? "unknown" : "not applied",
        Unavailable => "unavailable",
        Stored => "stored",
        _ => reply.ToString(),
    };

    /// <summary>Adds the replica's letter to the last step.</summary>
    public void AddReceiver(int replica) => _steps[^1] += Letters([replica]);

    public override string ToString() => string.Join(", ", _steps);
}
