using KvHistory;

namespace KvSimulation.Invariants;

/// <summary>The rings that replicas have had on their disks when they answered, and from when to when.</summary>
internal sealed class RingsInUse(Func<long> ticks)
{
    /// <summary>By the text's identity, since hashing it for each answer would be slow.</summary>
    private readonly Dictionary<string, (long From, long To)> _periods = new(ReferenceEqualityComparer.Instance);

    private readonly Dictionary<string, HashRing> _read = [];
    private HashRing? _last;

    public void OnAnswer(string ring) =>
        _periods[ring] = (_periods.TryGetValue(ring, out var period) ? period.From : ticks(), ticks());

    public List<HashRing> During(Operation operation) =>
    [
        .. _periods.Where(ring => ring.Value.From <= operation.End && ring.Value.To >= operation.Start)
            .Select(ring => Read(ring.Key)).Distinct(),
    ];

    public HashRing Read(string text) =>
        _read.GetValueOrDefault(text) ?? (_read[text] = _last = HashRing.Of(RingText.Read(text), _last));
}
