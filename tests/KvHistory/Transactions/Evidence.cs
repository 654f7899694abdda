namespace KvHistory.Transactions;

/// <summary>What the values that were seen prove by themselves: one that only one call puts shows it applied.</summary>
internal sealed class Evidence
{
    private readonly ILookup<(string Key, string Value), RecordedCall> _puts;
    private readonly ILookup<(string Key, string Value), Witness> _witnesses;

    /// <param name="calls">All of their keys.</param>
    public Evidence(IReadOnlyList<RecordedCall> calls)
    {
        var parts = calls.SelectMany(call => call.Parts.Select(part => (Call: call, Part: part))).ToList();
        var derived = parts.Where(one => one.Part.IsDerived).Select(one => one.Part.Key).ToHashSet();
        _puts = parts.Where(one => one.Part.Kind == OperationKind.Put)
            .ToLookup(one => (one.Part.Key, one.Part.Value!), one => one.Call);
        _witnesses = parts.Where(one => one.Call.IsAcknowledged && !derived.Contains(one.Part.Key))
            .Where(one => SeenBy(one.Part) is not null)
            .ToLookup(
                one => (one.Part.Key, SeenBy(one.Part)!),
                one => new Witness(one.Call, one.Part.IsWrite ? null : one.Part.Tag));
    }

    /// <summary>One for each value that was seen, although no call can have written it.</summary>
    public IEnumerable<string> Inventions() =>
        from seen in _witnesses
        from witness in seen
        where _puts[seen.Key].All(put => put.Outcome == Outcome.Refused && Proves(witness, put))
        select $"{seen.Key.Key}: {witness.Call} has seen {seen.Key.Value}, but "
            + (_puts[seen.Key].FirstOrDefault() is { } refused ? $"this was not applied: {refused}" : "nobody put it");

    /// <summary>By when a call with an unknown outcome has taken effect; null = nothing proves that it has.</summary>
    public long? AppliedBy(RecordedCall call) => call.Parts.SelectMany(part => WitnessesOf(call, part))
        .Min(witness => (long?)(witness.Call.OpenedAt ?? witness.Call.End));

    /// <summary>The part with the tag that its value was read under, unless it has one.</summary>
    public KeyPart WithTag(RecordedCall call, KeyPart part) =>
        part with { Tag = part.Tag ?? WitnessesOf(call, part).Min(witness => witness.Tag) };

    private static string? SeenBy(KeyPart part) => part.IfValue ?? (part.IsWrite ? null : part.Value);

    /// <summary>A scan repairs nothing, so it may show a single-key write that never takes effect.</summary>
    private static bool Proves(Witness witness, RecordedCall put) =>
        !witness.Call.IsScan || put.Kind == CallKind.Transaction;

    private IEnumerable<Witness> WitnessesOf(RecordedCall call, KeyPart part) =>
        part is { Kind: OperationKind.Put, Value: { } value } && _puts[(part.Key, value)].Count() == 1
            ? _witnesses[(part.Key, value)].Where(witness => Proves(witness, call))
            : [];

    private sealed record Witness(RecordedCall Call, ulong? Tag);
}
