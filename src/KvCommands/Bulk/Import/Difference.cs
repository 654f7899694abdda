namespace KvCommands.Bulk.Import;

/// <summary>How an entry of the input differs from the ring's entry of the same key.</summary>
internal enum Difference
{
    /// <summary>The values are equal, and neither expires.</summary>
    None,

    /// <summary>The values are equal, and both expire at about the same time.</summary>
    BothExpire,

    Expiry,
    Value,
}

internal static class Differences
{
    /// <summary>
    /// An expiry is sent as a ttl. A slow link only makes the stored one later, but it is earlier if the node that told
    /// ring time was ahead of the node that wrote.
    /// </summary>
    public static readonly TimeSpan ExpirySlack = TimeSpan.FromSeconds(2);

    /// <summary>Whether an expiry is the same as an older one, or only extends it. Null means none.</summary>
    public static bool IsKept(DateTimeOffset? older, DateTimeOffset? newer) =>
        older is { } end ? newer >= end - ExpirySlack : newer is null;

    /// <summary>Whether the ring's entry has the item's value, and lasts as long.</summary>
    public static bool Holds(KvEntry found, Item item) =>
        found.Value.AsSpan().SequenceEqual(item.Value) && IsKept(item.ExpiresAt, found.ExpiresAt);

    public static Difference Between(Item item, KvEntry found) => (item.ExpiresAt, found.ExpiresAt) switch
    {
        _ when !found.Value.AsSpan().SequenceEqual(item.Value) => Difference.Value,
        (null, null) => Difference.None,
        ({ } wanted, { } stored) when (stored - wanted).Duration() <= ExpirySlack => Difference.BothExpire,
        _ => Difference.Expiry,
    };
}
