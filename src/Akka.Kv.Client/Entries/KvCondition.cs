namespace Akka.Kv.Client;

/// <summary>What must be true of a key for a write to apply. Check and write are one linearizable step.</summary>
public sealed record KvCondition
{
    private KvCondition(bool needsValue, KvVersion? version) => (NeedsValue, Expected) = (needsValue, version);

    /// <summary>The key has no value: it was never written, was deleted, or has expired.</summary>
    public static KvCondition Absent { get; } = new(needsValue: false, null);

    /// <summary>The key has any value.</summary>
    public static KvCondition Present { get; } = new(needsValue: true, null);

    /// <summary>The write replaces whatever the key holds, but cannot apply late. It is a plain write.</summary>
    /// <remarks>
    /// It is for values that may be written twice, as a cache's: the client repeats it after an unknown outcome. Once
    /// the call has succeeded, none of its attempts can replace a later write. It does not wait for a ring that is
    /// down. The condition does not hold over a very slow link, in a batch, or for <see cref="IsMetBy"/>:
    /// then read the key, and write with <see cref="Unchanged"/>.
    /// </remarks>
    public static KvCondition Timely { get; } = new(needsValue: true, new KvVersion(0)) { IsTimely = true };

    /// <summary><see cref="Absent"/> for a write that fails at once if the key has expired early.</summary>
    /// <remarks>
    /// It equals <see cref="Absent"/>, so a mock takes it for that, and a decorator passes it on. The cache's package
    /// uses it, and may be older than this one: do not rename it.
    /// </remarks>
    internal static KvCondition AbsentAtOnce { get; } = new(needsValue: false, null);

    internal bool IsTimely { get; private init; }

    internal bool NeedsValue { get; }

    /// <summary>A write that expects a version applies at most once, however often it is sent.</summary>
    internal KvVersion? Expected { get; }

    /// <summary>A copy of the bytes of a <see cref="Value(byte[])"/> condition; null for any other.</summary>
    public byte[]? ExpectedValue => Base64 is null ? null : Convert.FromBase64String(Base64);

    /// <summary>As text, so that conditions on equal bytes are equal.</summary>
    internal string? Base64 { get; private init; }

    /// <summary>The key has exactly this value, whatever its version. Only a transaction can ask that.</summary>
    public static KvCondition Value(byte[] value) =>
        new(needsValue: true, null) { Base64 = Convert.ToBase64String(Values.Check(value).Span) };

    /// <summary>The key has exactly this text as UTF-8. Only a transaction can ask that.</summary>
    public static KvCondition Value(string value) => Value(Values.Encode(value));

    /// <summary>The key's value has this version.</summary>
    public static KvCondition Version(KvVersion version) => new(needsValue: true, version);

    /// <summary>The key is as a read found it: with that entry's version, or absent if there was none.</summary>
    public static KvCondition Unchanged(KvEntry? entry) => entry is null ? Absent : Version(entry.Version);

    /// <summary>Whether it holds for this entry, or for no value if that is null. For a test's fake store.</summary>
    public bool IsMetBy(KvEntry? entry) => !IsTimely && (entry is null
        ? !NeedsValue
        : NeedsValue && (Expected is null || Expected == entry.Version)
            && (Base64 is null || Base64 == Convert.ToBase64String(entry.Value)));

    /// <summary>For every route but that of transactions, which would take a value for any.</summary>
    internal static KvCondition? CheckOutsideTransaction(KvCondition? condition) => condition is { Base64: not null }
        ? throw new ArgumentException("Only a transaction can compare a value: use TransactAsync.", nameof(condition))
        : condition;

    /// <summary>For an expiry change, which needs a value whatever else it needs.</summary>
    internal static KvCondition? CheckForExpiry(KvCondition? condition) => condition is { NeedsValue: false }
        ? throw new ArgumentException("An absent key has no expiry: give a version, or null.", nameof(condition))
        : condition;

    /// <inheritdoc/>
    public override string ToString() => IsTimely ? "timely"
        : Expected is { } version ? $"version {version}"
        : Base64 is not null ? "the given value"
        : NeedsValue ? "present"
        : "absent";
}

/// <summary>The answer to a conditional write.</summary>
/// <param name="IsApplied">True if it was applied, exactly once. False if the condition did not hold.</param>
/// <param name="Version">The version of the write; or, if it was not applied, of the key's value if it has one.</param>
public readonly record struct KvWriteResult(bool IsApplied, KvVersion? Version)
{
    /// <summary>The new expiry after <see cref="KvClient.TryExpireAsync"/>, by the ring's clock; else null.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }
}
