using KvHistory.Counters;

namespace KvHistory.Transactions;

/// <summary>What is known of a key at one point of an order.</summary>
internal sealed record KeyRow
{
    private const long Never = long.MaxValue;

    public static KeyRow Empty { get; } = new();

    /// <summary>Null = absent or deleted.</summary>
    public string? Value { get; private init; }

    /// <summary>The tag if <see cref="HasTag"/>; otherwise that is higher.</summary>
    public ulong Floor { get; private init; }

    public bool HasTag { get; private init; }

    /// <summary>The value is a sum that was never stored, so it has no tag that anybody could see.</summary>
    public bool IsInterim { get; init; }

    /// <summary>Null = the value is no counter.</summary>
    public Int128? Number => CounterState.NumberOf(Value);

    /// <summary>The call that has left it; null = none has.</summary>
    public Placement? Writer { get; init; }

    private (long Earliest, long Latest) Expiry { get; init; } = (Never, Never);

    public bool MayBeAbsent(ClockReadings? clocks) =>
        Value is null || (Expiry.Earliest != Never && clocks?.MayRuleOut(Expiry.Earliest) != false);

    public bool MayBeLive(ClockReadings? clocks) => Value is not null && clocks?.RuleOut(Expiry.Latest) != true;

    /// <summary>Another value with the same expiry, and a higher tag.</summary>
    public KeyRow With(string? value) => this with { Value = value, HasTag = false, IsInterim = false };

    public KeyRow ExpiringAs(KeyPart write) => this with
    {
        Expiry = write.ExpiresAt is { } at ? (at, at + Math.Min(write.ExpirySlack, Never - 1 - at)) : (Never, Never),
    };

    /// <summary>Whether it has this tag, may have it, or may be followed by it.</summary>
    public bool IsNotPast(ulong tag) => tag > Floor || (HasTag && tag == Floor);

    /// <param name="tag">Null = the answer names none.</param>
    /// <returns>Null if it cannot have this tag.</returns>
    public KeyRow? Tagged(ulong? tag) => tag is not { } known ? this
        : !IsInterim && (HasTag ? known == Floor : known > Floor) ? this with { Floor = known, HasTag = true }
        : null;

    public override string ToString() =>
        (Value ?? "no value") + (HasTag ? string.Create(CultureInfo.InvariantCulture, $" @{Floor:x}") : "")
        + (IsInterim ? " without a tag" : "");
}
