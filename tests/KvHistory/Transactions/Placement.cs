namespace KvHistory.Transactions;

/// <summary>A call as it takes a place in an order.</summary>
/// <param name="end">It has taken effect by then; null = it need not take effect at all.</param>
internal sealed class Placement(RecordedCall call, long? end, IReadOnlyList<PartRule> rules)
{
    public RecordedCall Call => call;

    public bool IsOptional => end is null;

    public long End => end ?? long.MaxValue;

    public IReadOnlyList<PartRule> Rules => rules;

    /// <returns>The states that it may leave; none if it does not fit.</returns>
    public List<KeyRow[]> After(KeyRow[] rows)
    {
        List<KeyRow[]> states = [rows];
        foreach (var rule in rules)
            states = [.. states.SelectMany(state => rule.After(state[rule.Key]).Select(row => With(state, rule, row)))];
        return states;
    }

    public override string ToString() => call + (call.Outcome == Outcome.Unknown && !IsOptional ? ", but seen" : "");

    /// <summary>A state that does not change stays the same array.</summary>
    private KeyRow[] With(KeyRow[] state, PartRule rule, KeyRow row)
    {
        if (!rule.Writes && row == state[rule.Key])
            return state;
        KeyRow[] changed = [.. state];
        changed[rule.Key] = rule.Writes ? row with { Writer = this } : row;
        return changed;
    }
}
