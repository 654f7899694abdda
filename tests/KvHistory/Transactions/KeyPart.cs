namespace KvHistory.Transactions;

/// <summary>What a <see cref="RecordedCall"/> does with one key. A check is a get with a condition.</summary>
public sealed record KeyPart(OperationKind Kind, string Key)
{
    /// <summary>
    /// What is put, what was read, the sum, or the counter at a bound. A get with neither value nor tag has found
    /// nothing.
    /// </summary>
    public string? Value { get; init; }

    /// <summary>
    /// The tag that was written, read or named by a 412; null where the answer has none. An acknowledged sum without
    /// one was never stored, since a later write went into the same entry.
    /// </summary>
    public ulong? Tag { get; init; }

    public Precondition? Condition { get; init; }

    /// <summary>The key must have exactly this value; null = no such condition.</summary>
    public string? IfValue { get; init; }

    /// <summary>The call was refused, because this condition was false or this increment was refused.</summary>
    public bool HasFailed { get; init; }

    /// <summary>
    /// It <see cref="HasFailed"/> with 409: at a bound if it has a <see cref="Value"/>, and otherwise because it has
    /// found no number, or one that would overflow.
    /// </summary>
    public bool IsNotAdded { get; init; }

    /// <summary>The amount of an increment.</summary>
    public long By { get; init; }

    /// <summary>The lower bound of an increment.</summary>
    public long? Min { get; init; }

    /// <summary>The upper bound of an increment.</summary>
    public long? Max { get; init; }

    /// <summary>The expiry that the answer to an increment names; null = never, or no answer.</summary>
    public long? SumExpiresAt { get; init; }

    /// <summary>
    /// The earliest expiry that the write may set, or the one that was read, in milliseconds since the Unix epoch;
    /// null = never. An increment sets it only where it creates the counter.
    /// </summary>
    public long? ExpiresAt { get; init; }

    /// <summary>By how many milliseconds the expiry may be later.</summary>
    public long ExpirySlack { get; init; }

    public bool IsWrite => Kind != OperationKind.Get;

    internal bool HasCondition => Condition is not null || IfValue is not null;

    /// <summary>Its new value comes from the one before.</summary>
    internal bool IsDerived => Kind is OperationKind.Add or OperationKind.Expire;

    internal Increment? Increment =>
        Kind == OperationKind.Add ? new Increment(By, ExpiresAt, ExpirySlack) { Min = Min, Max = Max } : null;

    /// <summary>The bounds, each with a space before it.</summary>
    internal string Bounds => (Min is null ? "" : string.Create(CultureInfo.InvariantCulture, $" min {Min}"))
        + (Max is null ? "" : string.Create(CultureInfo.InvariantCulture, $" max {Max}"));

    internal string Question => $"{RecordedCall.Word(Kind)} {Key}"
        + (Kind == OperationKind.Put ? $" = {Value}" : "")
        + (Kind == OperationKind.Add ? string.Create(CultureInfo.InvariantCulture, $" by {By}") + Bounds : "")
        + (Condition is null ? "" : $" if {Condition}")
        + (IfValue is null ? "" : $" if = {IfValue}")
        + (IsWrite && ExpiresAt is { } at ? string.Create(CultureInfo.InvariantCulture, $" expires {at}") : "");

    internal string Answer =>
        Result + (Tag is { } tag ? string.Create(CultureInfo.InvariantCulture, $" @{tag:x}") : "");

    private string Result => this switch
    {
        { IsNotAdded: true } => $"not added to {Key}{(Value is null ? "" : $" at {Value}")}",
        { HasFailed: true } => $"condition of {Key} failed",
        { Kind: OperationKind.Get or OperationKind.Add } => Value ?? (Tag is null ? "not found" : "found"),
        _ => "written",
    };

    public static KeyPart Get(string key, string? value = null, ulong? tag = null) =>
        new(OperationKind.Get, key) { Value = value, Tag = tag };

    public static KeyPart Put(string key, string value, ulong? tag = null) =>
        new(OperationKind.Put, key) { Value = value, Tag = tag };

    public static KeyPart Delete(string key, ulong? tag = null) => new(OperationKind.Delete, key) { Tag = tag };

    /// <summary>What it asked for, without what the answer has told.</summary>
    internal KeyPart Unanswered() => this with
    {
        Value = Kind == OperationKind.Put ? Value : null,
        Tag = null,
        HasFailed = false,
        IsNotAdded = false,
        SumExpiresAt = null,
    };
}
