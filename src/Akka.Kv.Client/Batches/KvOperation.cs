namespace Akka.Kv.Client;

/// <summary>One operation of a batch or a transaction.</summary>
/// <remarks>Only batches take expiry changes; only transactions, checks and conditional gets.</remarks>
public sealed class KvOperation
{
    private KvOperation(OperationKind kind, string key) => (Kind, Key) = (kind, Utf8.CheckKey(key));

    /// <summary>The key that it reads or writes.</summary>
    public string Key { get; }

    /// <summary>Whether it reads the key.</summary>
    public bool IsGet => Kind == OperationKind.Get;

    /// <summary>Whether it stores a value.</summary>
    public bool IsPut => Kind == OperationKind.Put;

    /// <summary>Whether it deletes the key.</summary>
    public bool IsDelete => Kind == OperationKind.Delete;

    /// <summary>Whether it adds to a counter without bounds.</summary>
    public bool IsIncrement => Kind == OperationKind.Increment;

    /// <summary>Whether it adds to a counter within <see cref="Min"/> and <see cref="Max"/>.</summary>
    /// <remarks>Then <see cref="IsIncrement"/> is false, so that code which knows no bounds passes none.</remarks>
    public bool IsBoundedIncrement => Kind == OperationKind.BoundedIncrement;

    /// <summary>Whether it changes the key's expiry.</summary>
    public bool IsExpire => Kind == OperationKind.Expire;

    /// <summary>Whether it only states a <see cref="Condition"/>.</summary>
    public bool IsCheck => Kind == OperationKind.Check;

    /// <summary>The amount of an increment; otherwise 0.</summary>
    public long By { get; private init; }

    /// <summary>The lower bound of an increment, if any.</summary>
    public long? Min { get; private init; }

    /// <summary>The upper bound of an increment, if any.</summary>
    public long? Max { get; private init; }

    /// <summary>The value of a put; otherwise empty.</summary>
    public ReadOnlyMemory<byte> Value { get; private init; }

    /// <summary>The <c>ttl</c> of a write; null if the value never expires.</summary>
    public TimeSpan? Lifetime { get; private init; }

    /// <summary>What must hold for a write or a transaction to apply, if anything.</summary>
    public KvCondition? Condition { get; private init; }

    internal OperationKind Kind { get; }

    internal bool Adds => IsIncrement || IsBoundedIncrement;

    internal bool Writes => !IsGet && !IsCheck;

    /// <summary>The milliseconds to send now.</summary>
    internal long? Ttl { get => TtlLeft?.Invoke() ?? field; private init; }

    private Func<long>? TtlLeft { get; init; }

    /// <summary>Reads a key.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Get(string key) => new(OperationKind.Get, key);

    /// <summary>Reads a key in a transaction, which applies only if the condition holds.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Get(string key, KvCondition condition) =>
        new(OperationKind.Get, key) { Condition = condition ?? throw new ArgumentNullException(nameof(condition)) };

    /// <summary>Lets a transaction apply only if the condition holds. It returns the key's version.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Check(string key, KvCondition condition) =>
        new(OperationKind.Check, key) { Condition = condition ?? throw new ArgumentNullException(nameof(condition)) };

    /// <summary>Stores a value, which must not change until the call has ended.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Put(
        string key, ReadOnlyMemory<byte> value, TimeSpan? ttl = null, KvCondition? condition = null) =>
        new(OperationKind.Put, key)
        {
            Value = value,
            Ttl = Expiry.ToMilliseconds(ttl),
            Lifetime = ttl == Timeout.InfiniteTimeSpan ? null : ttl,
            Condition = condition,
        };

    /// <inheritdoc cref="Put(string, ReadOnlyMemory{byte}, TimeSpan?, KvCondition?)"/>
    public static KvOperation Put(string key, byte[] value, TimeSpan? ttl = null, KvCondition? condition = null) =>
        Put(key, Values.Check(value), ttl, condition);

    /// <summary>Stores a text as UTF-8.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Put(string key, string value, TimeSpan? ttl = null, KvCondition? condition = null) =>
        Put(key, Values.Encode(value), ttl, condition);

    /// <summary>Deletes a key.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Delete(string key, KvCondition? condition = null) =>
        new(OperationKind.Delete, key) { Condition = condition };

    /// <summary>Adds to a counter, like <see cref="IKvClient.IncrementAsync"/>.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Increment(string key, long by = 1, TimeSpan? ttl = null) =>
        TryIncrement(key, by, ttl: ttl);

    /// <summary>Adds to a counter within bounds, like <see cref="IKvClient.TryIncrementAsync"/>.</summary>
    /// <remarks>
    /// At a bound, its outcome in a batch is <see cref="KvOutcome.ConditionFailed"/>. A transaction is then not
    /// applied, and has <see cref="KvTransactionResult.FoundCounter"/>.
    /// </remarks>
    /// <exception cref="ArgumentException">The key is not valid, or the minimum is above the maximum.</exception>
    public static KvOperation TryIncrement(
        string key, long by, long? min = null, long? max = null, TimeSpan? ttl = null)
    {
        Bounds.Check(min, max);
        return new((min ?? max) is null ? OperationKind.Increment : OperationKind.BoundedIncrement, key)
        {
            By = by,
            Min = min,
            Max = max,
            Ttl = Expiry.ToMilliseconds(ttl),
            Lifetime = ttl == Timeout.InfiniteTimeSpan ? null : ttl,
        };
    }

    /// <summary>Changes or removes a key's expiry, like <see cref="IKvClient.TryExpireAsync"/>.</summary>
    /// <exception cref="ArgumentException">The key is not valid, or the condition needs it to be absent.</exception>
    public static KvOperation Expire(string key, TimeSpan? ttl, KvCondition? condition = null) =>
        new(OperationKind.Expire, key)
        {
            Ttl = Expiry.ToMilliseconds(ttl) ?? 0,
            Lifetime = ttl == Timeout.InfiniteTimeSpan ? null : ttl,
            Condition = KvCondition.CheckForExpiry(condition),
        };

    /// <summary>A put whose expiry stays the same, however long a busy ring delays it.</summary>
    internal static KvOperation PutUntil(
        string key, ReadOnlyMemory<byte> value, DateTimeOffset end, TimeProvider time, KvCondition? condition) =>
        new(OperationKind.Put, key)
        {
            Value = value,
            TtlLeft = () => Math.Max((long)Math.Ceiling((end - time.GetUtcNow()).TotalMilliseconds), 1),
            Condition = condition,
        };
}

internal enum OperationKind
{
    Get,
    Put,
    Delete,
    Increment,
    BoundedIncrement,
    Expire,
    Check,
}
