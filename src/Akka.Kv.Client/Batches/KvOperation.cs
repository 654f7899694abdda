namespace Akka.Kv.Client;

/// <summary>One get, put, delete or increment of a batch.</summary>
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

    /// <summary>Whether it adds to a counter.</summary>
    public bool IsIncrement => Kind == OperationKind.Increment;

    /// <summary>The amount of an increment; otherwise 0.</summary>
    public long By { get; private init; }

    /// <summary>The value of a put; otherwise empty.</summary>
    public ReadOnlyMemory<byte> Value { get; private init; }

    /// <summary>The <c>ttl</c> of a put or an increment; null if the value never expires.</summary>
    public TimeSpan? Lifetime { get; private init; }

    /// <summary>What must hold for a write to apply, if anything.</summary>
    public KvCondition? Condition { get; private init; }

    internal OperationKind Kind { get; }

    internal long? Ttl { get; private init; }

    /// <summary>Reads a key.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Get(string key) => new(OperationKind.Get, key);

    /// <summary>Stores a value, which must not change until the batch has ended.</summary>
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
        new(OperationKind.Increment, key)
        {
            By = by,
            Ttl = Expiry.ToMilliseconds(ttl),
            Lifetime = ttl == Timeout.InfiniteTimeSpan ? null : ttl,
        };
}

internal enum OperationKind
{
    Get,
    Put,
    Delete,
    Increment,
}
