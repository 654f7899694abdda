using KvHistory.Counters;

namespace KvHistory.Transactions;

/// <summary>What one part of a call must have found, given its answer, and what it leaves.</summary>
/// <param name="key">The key's index among the rows.</param>
internal sealed class PartRule(int key, RecordedCall call, KeyPart part)
{
    /// <summary>Without an answer, expiry may be judged at any later time.</summary>
    private readonly ClockReadings? _clocks = call.Outcome == Outcome.Unknown ? null : call.Clocks;

    public int Key => key;

    public KeyPart Part => part;

    /// <summary>The leeway of a scan: see <see cref="LaterWrites.Explaining"/>.</summary>
    public IReadOnlyList<(ulong Least, ulong Below)> Leeway { get; init; } = [];

    public bool Writes => part.IsWrite && !part.HasFailed;

    /// <summary>The tag that it has found; null if that is not known.</summary>
    public ulong? FoundTag => part.HasFailed ? part.Tag : part.Condition?.Tag ?? (Writes ? null : part.Tag);

    /// <summary>The counter that it has found; null if that is not known.</summary>
    public Int128? FoundNumber => part switch
    {
        { IsNotAdded: true } or { Kind: OperationKind.Get, HasFailed: false, Value: not null } =>
            CounterState.NumberOf(part.Value),
        { HasFailed: true } => null,
        { Kind: OperationKind.Add, Value: not null } => CounterState.NumberOf(part.Value) - part.By,
        _ => CounterState.NumberOf(part.IfValue),
    };

    /// <summary>Once the key is past this tag, the part fits no more.</summary>
    public ulong? LastChance => FoundTag ?? part.Tag;

    /// <returns>The rows that it may leave; none if it does not fit. Near an expiry there may be two.</returns>
    public IEnumerable<KeyRow> After(KeyRow row)
    {
        if (Leeway.Any(tags => tags.Least <= row.Floor && row.Floor < tags.Below))
            return [row];
        KeyRow?[] ways =
            [row.MayBeLive(_clocks) ? AfterValue(row) : null, row.MayBeAbsent(_clocks) ? AfterNothing(row) : null];
        return ways.OfType<KeyRow>().Distinct();
    }

    public bool Fits(KeyRow row) => After(row).Any();

    private KeyRow? AfterNothing(KeyRow row)
    {
        if (part.IsNotAdded)
            return IsRefusedAt(0) ? row : null;
        var holds = part.IfValue is null && part.Condition?.NeedsValue != true;
        if (part.HasFailed)
            return !holds && part.Tag is null ? row : null;
        return part.Kind switch
        {
            _ when !holds => null,
            OperationKind.Get => part is { Value: null, Tag: null } ? row : null,
            OperationKind.Add => Add(row.With("0").ExpiringAs(part)),
            OperationKind.Expire => null,
            _ => Replace(row, part.Value),
        };
    }

    private KeyRow? AfterValue(KeyRow row)
    {
        if (part.IsNotAdded)
            return IsRefusedAt(row.Number) ? row : null;
        var hasValue = (part.IfValue ?? row.Value) == row.Value;
        if (part.HasFailed)
            return part.Tag is null || (hasValue && part.Condition?.Holds(part.Tag) != false) ? null : Tag(row);
        if (!hasValue || part.Condition?.NeedsValue == false || row.Tagged(part.Condition?.Tag) is not { } basis)
            return null;
        return part.Kind switch
        {
            OperationKind.Get when !call.IsAcknowledged => basis,
            OperationKind.Get when part is { Value: null, Tag: null } => null,
            OperationKind.Get => (part.Value ?? basis.Value) == basis.Value ? Tag(basis) : null,
            OperationKind.Add => Add(basis),
            OperationKind.Expire => Replace(basis, basis.Value),
            _ => Replace(basis, part.Value),
        };
    }

    private KeyRow? Add(KeyRow basis)
    {
        if (basis.Number is not { } number || Overflows(number) || part.Increment!.PassesBound(number))
            return null;
        var sum = (number + part.By).ToString(CultureInfo.InvariantCulture);
        var isInterim = call.IsAcknowledged && part.Tag is null;
        return (part.Value ?? sum) == sum ? Tag(basis.With(sum) with { IsInterim = isInterim }) : null;
    }

    /// <param name="counter">Null = the value is no number.</param>
    private bool IsRefusedAt(Int128? counter) => part.Value is null
        ? counter is not { } any || Overflows(any)
        : counter is { } number && number == FoundNumber && part.Increment!.PassesBound(number);

    private bool Overflows(Int128 number) => number + part.By > long.MaxValue || number + part.By < long.MinValue;

    private KeyRow? Replace(KeyRow row, string? value) => Tag(row.With(value).ExpiringAs(part));

    private KeyRow? Tag(KeyRow row) => row.Tagged(part.Tag);
}
