using System.Collections.Concurrent;

namespace KvNode.Tests.Replica.Stress;

/// <summary>What a stress run has violated, and what it has exercised. Thread-safe.</summary>
internal sealed class Findings
{
    private readonly ConcurrentQueue<string> _violations = [];
    private readonly ConcurrentDictionary<Reached, int> _reached = [];

    public IReadOnlyCollection<string> Violations => _violations;

    public IEnumerable<Reached> Unreached => Enum.GetValues<Reached>().Where(what => this[what] == 0);

    public int this[Reached what] => _reached.GetValueOrDefault(what);

    public void Violate(string what) => _violations.Enqueue(what);

    public void Count(Reached what) => _reached.AddOrUpdate(what, 1, (_, count) => count + 1);
}

internal enum Reached
{
    Commit,
    JournalFailure,
    Lookup,
    CacheMiss,
    Acknowledgement,
    Refusal,
    NeverShown,
    Confirmation,
    ReportedLift,
}
