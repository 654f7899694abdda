using KvHistory;

namespace KvSimulation.Invariants;

/// <summary>The rings that replicas have had on their disks when they answered, and from when to when.</summary>
internal sealed class RingsInUse(Func<long> ticks)
{
    /// <summary>By the text's identity, since hashing it for each answer would be slow.</summary>
    private readonly Dictionary<string, Period> _periods = new(ReferenceEqualityComparer.Instance);

    private readonly Dictionary<string, Placement> _read = [];
    private readonly Dictionary<string, OwnerLists> _lists = [];

    /// <param name="ring">The text of the ring on the answering node's disk.</param>
    public Placement OnAnswer(string ring)
    {
        var period = _periods.TryGetValue(ring, out var known) ? known : new Period(Read(ring), ticks(), To: 0);
        _periods[ring] = period with { To = ticks() };
        return period.Placement;
    }

    public List<Placement> During(Operation operation) =>
    [
        .. _periods.Values.Where(period => period.From <= operation.End && period.To >= operation.Start)
            .Select(period => period.Placement).Distinct(),
    ];

    private Placement Read(string text) => _read.GetValueOrDefault(text) ?? (_read[text] = new Placement(text, _lists));

    private readonly record struct Period(Placement Placement, long From, long To);
}
