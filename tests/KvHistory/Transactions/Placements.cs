namespace KvHistory.Transactions;

/// <summary>The calls that an order must have, and those that it may have.</summary>
internal sealed class Placements
{
    private readonly Evidence _evidence;
    private readonly LaterWrites _laterWrites;

    /// <summary>The required calls by key, with those first whose last chance comes first.</summary>
    private readonly ILookup<int, (int Index, PartRule Rule)> _byKey;

    private readonly HashSet<(int Key, ulong? Tag)> _writtenTags;

    /// <param name="calls">All of their keys.</param>
    public Placements(IReadOnlyList<RecordedCall> calls, Evidence evidence)
    {
        (_evidence, _laterWrites) = (evidence, new LaterWrites(calls));
        Keys = [.. calls.SelectMany(call => call.Parts).Select(part => part.Key).Distinct()];
        var all = calls.Where(call => call.IsDecided || call is { Outcome: Outcome.Unknown, Writes: true })
            .Select(PlacementOf).ToList();
        Required = [.. all.Where(one => !one.IsOptional).OrderBy(one => one.End)];
        Optional = [.. all.Where(one => one.IsOptional)];
        var rules = Required.SelectMany((one, index) => one.Rules.Select(rule => (Index: index, Rule: rule))).ToList();
        _byKey = rules.OrderBy(one => one.Rule.LastChance ?? ulong.MaxValue).ToLookup(one => one.Rule.Key);
        _writtenTags = [.. rules.Where(one => one.Rule is { Writes: true, Part.Tag: not null })
            .Select(one => (one.Rule.Key, one.Rule.Part.Tag))];
    }

    public List<string> Keys { get; }

    /// <summary>By their ends.</summary>
    public IReadOnlyList<Placement> Required { get; }

    /// <summary>The calls with an unknown outcome that nothing proves applied.</summary>
    public IReadOnlyList<Placement> Optional { get; }

    /// <summary>The required calls of the key that have no place yet, the most urgent first.</summary>
    public IEnumerable<(Placement Placement, PartRule Rule)> Waiting(int key, IndexSet done) =>
        _byKey[key].Where(one => !done.Contains(one.Index)).Select(one => (Required[one.Index], one.Rule));

    /// <summary>The parts that do not fit the row, and that an optional write of the key might serve.</summary>
    public List<PartRule> Unserved(int key, IndexSet done, KeyRow row)
    {
        var waiting = Waiting(key, done).ToList();
        var overwritten = waiting.Where(one => one.Rule.Writes).Min(one => (long?)one.Placement.End) ?? long.MaxValue;
        return [.. waiting.Where(one => one.Placement.Call.Start <= overwritten).Select(one => one.Rule)
            .Where(rule => !_writtenTags.Contains((key, rule.FoundTag)) && !rule.Fits(row))];
    }

    /// <summary>What the calls with an unknown outcome that have no place yet would add to the key.</summary>
    /// <param name="due">Calls that start later cannot come next.</param>
    public IEnumerable<long> HiddenAmounts(int key, Position position, long due) => Optional
        .Where((_, index) => !position.Used.Contains(index))
        .SelectMany(one => one.Rules.Select(rule => (Placement: one, Rule: rule)))
        .Concat(Waiting(key, position.Done))
        .Where(one => one.Placement.Call.Outcome == Outcome.Unknown && one.Placement.Call.Start <= due)
        .Where(one => one.Rule.Key == key && one.Rule.Part.Kind == OperationKind.Add)
        .Select(one => one.Rule.Part.By);

    private Placement PlacementOf(RecordedCall call)
    {
        var parts = call.Outcome switch
        {
            Outcome.Acknowledged => call.Parts,
            Outcome.Refused => call.Parts.Where(part => part.HasFailed),
            _ => call.Parts.Where(part => part.IsWrite || part.HasCondition),
        };
        var end = call.IsDecided ? call.OpenedAt ?? call.End : _evidence.AppliedBy(call);
        return new Placement(call, end, [.. parts.Select(part => RuleOf(call, part))]);
    }

    private RecordedCall ForKey(RecordedCall call, string key) =>
        call.Kind == CallKind.Snapshot ? call with { Clocks = _laterWrites.ClocksFor(call, key) } : call;

    private PartRule RuleOf(RecordedCall call, KeyPart part) =>
        new(Keys.IndexOf(part.Key), ForKey(call, part.Key), part.HasFailed ? part : _evidence.WithTag(call, part))
        {
            Leeway = call.IsScan ? _laterWrites.Explaining(call, part) : [],
        };
}
