using System.Numerics;

namespace KvHistory.Counters;

/// <summary>What is known of a counter at one point of an order.</summary>
internal sealed record CounterState
{
    private const long Never = long.MaxValue;

    public static CounterState Empty { get; } = new();

    /// <summary>Null = absent or deleted.</summary>
    public string? Value { get; private init; }

    /// <summary>The value's tag if <see cref="HasTag"/>; otherwise that is higher.</summary>
    public ulong Floor { get; init; }

    public bool HasTag { get; init; }

    /// <summary>The value was never stored: a further increment has to follow.</summary>
    public bool IsInterim { get; init; }

    /// <summary>The value is a transaction's sum that was never stored: a write of any kind has to follow.</summary>
    public bool IsDraft { get; init; }

    /// <summary>A bit for each of the <see cref="HiddenWrites"/> that has applied.</summary>
    public BigInteger Used { get; init; }

    public Int128? Number => NumberOf(Value);

    private (long Earliest, long Latest) Expiry { get; init; } = (Never, Never);

    public static Int128? NumberOf(string? value) =>
        long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    public bool MayBeAbsentFor(Operation observer) =>
        Value is null || (Expiry.Earliest != Never && observer.Clocks?.MayRuleOut(Expiry.Earliest) != false);

    public bool MayBeLiveFor(Operation observer) =>
        Value is not null && observer.Clocks?.RuleOut(Expiry.Latest) != true;

    public CounterState ReplacedBy(Operation write) => Fresh(write.Value, write.ExpiresAt, write.ExpirySlack);

    /// <summary>The zero from which an increment starts where there is no value.</summary>
    public CounterState CreatedBy(Increment increment) => Fresh("0", increment.ExpiresAt, increment.ExpirySlack);

    public CounterState ExpiringAs(Operation change) =>
        Fresh(Value, change.NewExpiry?.At, change.NewExpiry?.Slack ?? 0) with { IsInterim = IsInterim };

    public CounterState WithSum(Int128 sum) => this with
    {
        Value = sum.ToString(CultureInfo.InvariantCulture),
        HasTag = false,
        IsInterim = false,
        IsDraft = false,
    };

    /// <param name="tag">Null = the answer names none.</param>
    /// <returns>Null if the value cannot have this tag.</returns>
    public CounterState? Tagged(ulong? tag) => tag is not { } known ? this
        : !IsDraft && (HasTag ? known == Floor : known > Floor) ? this with { Floor = known, HasTag = true }
        : null;

    /// <returns>Null if the value cannot have the tag and the expiry that the answer names.</returns>
    public CounterState? ShownBy(Operation answer) =>
        (answer.ExpiresAt ?? Never) is var at && at >= Expiry.Earliest && at <= Expiry.Latest
            ? (this with { Expiry = (at, at) }).Tagged(answer.Version)
            : null;

    public override string ToString() => (Value ?? "no value") + (HasTag ? $" version {Floor:x16}" : "")
        + (Expiry.Earliest == Never ? "" : $" expires {Expiry.Earliest}..{Expiry.Latest}");

    private CounterState Fresh(string? value, long? expiresAt, long slack) => new()
    {
        Value = value,
        Floor = Floor,
        Used = Used,
        Expiry = expiresAt is { } at ? (at, at + Math.Min(slack, Never - 1 - at)) : (Never, Never),
    };
}
