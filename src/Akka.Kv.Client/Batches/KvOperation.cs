namespace Akka.Kv.Client;

/// <summary>One get, put or delete of a batch.</summary>
public sealed class KvOperation
{
    private KvOperation(OperationKind kind, string key) => (Kind, Key) = (kind, Utf8.CheckKey(key));

    /// <summary>The key that it reads or writes.</summary>
    public string Key { get; }

    internal OperationKind Kind { get; }

    internal ReadOnlyMemory<byte> Value { get; private init; }

    internal long? Ttl { get; private init; }

    internal KvCondition? Condition { get; private init; }

    /// <summary>Reads a key.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Get(string key) => new(OperationKind.Get, key);

    /// <summary>Stores a value, which must not change until the batch has ended.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Put(
        string key, ReadOnlyMemory<byte> value, TimeSpan? ttl = null, KvCondition? condition = null) =>
        new(OperationKind.Put, key) { Value = value, Ttl = Expiry.ToMilliseconds(ttl), Condition = condition };

    /// <summary>Stores a text as UTF-8.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Put(string key, string value, TimeSpan? ttl = null, KvCondition? condition = null) =>
        Put(key, Utf8.Strict.GetBytes(value), ttl, condition);

    /// <summary>Deletes a key.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    public static KvOperation Delete(string key, KvCondition? condition = null) =>
        new(OperationKind.Delete, key) { Condition = condition };
}

internal enum OperationKind
{
    Get,
    Put,
    Delete,
}
