namespace KvSimulation.Running;

/// <summary>How often each kind of thing has happened: what a run never reaches it does not try.</summary>
internal sealed class Tally
{
    private readonly SortedDictionary<string, int> _counts = new(StringComparer.Ordinal);

    public int this[string kind] => _counts.GetValueOrDefault(kind);

    public void Add(string kind, int times = 1)
    {
        if (times > 0)
            _counts[kind] = this[kind] + times;
    }

    public IReadOnlyDictionary<string, int> Counts => _counts;

    public void Add(IReadOnlyDictionary<string, int> counts)
    {
        foreach (var (kind, times) in counts)
            Add(kind, times);
    }

    public override string ToString() => string.Join(", ", _counts.Select(count => $"{count.Key} {count.Value}"));
}
