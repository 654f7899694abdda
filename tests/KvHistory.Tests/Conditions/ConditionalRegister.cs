namespace KvHistory.Tests.Conditions;

/// <summary>
/// Draws histories of one register with conditions, in which every operation takes effect at one moment. A write's tag
/// is the number of its moment.
/// </summary>
internal sealed class ConditionalRegister(Random chance)
{
    private readonly List<ulong> _tags = [];
    private (string? Value, ulong? Tag) _state;

    /// <summary>Operations overlap with about this many others.</summary>
    public int Overlap { get; init; } = 3;

    /// <summary>The percentage of writes with an unknown outcome.</summary>
    public int Unknown { get; init; } = 25;

    public List<Operation> Draw(int operations) => [.. Enumerable.Range(1, operations).Select(Run)];

    private Operation Run(int moment)
    {
        var (start, end) = (moment - chance.Next(Overlap), moment + chance.Next(Overlap));
        if (chance.Next(4) == 0)
            return Ops.Get(_state.Value, start, end) with { Version = _state.Tag };
        var write = (chance.Next(4) == 0 ? Ops.Delete(start, end) : Ops.Put($"v{moment}", start, end)) with
        {
            Condition = DrawCondition(),
        };
        var isUnknown = chance.Next(100) < Unknown;
        var applies = write.Condition?.Holds(_state.Tag) != false && (!isUnknown || chance.Next(2) == 0);
        if (applies)
            Apply(write, (ulong)moment);
        var early = chance.Next(Overlap);
        return isUnknown ? write with { Outcome = Outcome.Unknown, Start = start - early, End = start - early }
            : applies ? write with { Version = (ulong)moment }
            : write with { Outcome = Outcome.Refused, Status = 412, Version = _state.Tag };
    }

    private void Apply(Operation write, ulong tag)
    {
        _state = (write.Value, write.Value is null ? null : tag);
        _tags.Add(tag);
    }

    private Precondition? DrawCondition() => chance.Next(6) switch
    {
        0 => null,
        1 => Precondition.Present,
        > 2 when _tags.Count > 0 => Precondition.Match(_tags[^chance.Next(1, Math.Min(_tags.Count, 2) + 1)]),
        _ => Precondition.Absent,
    };
}
