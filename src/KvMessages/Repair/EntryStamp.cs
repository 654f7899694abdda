namespace KvMessages.Repair;

/// <summary>An entry without its value: enough to tell which of two replicas is behind.</summary>
/// <param name="Size">The length of the value, in bytes.</param>
public readonly record struct EntryStamp(Key Key, Version Version, bool IsTombstone, int Size)
{
    /// <summary>The leaves of a partition's hash tree.</summary>
    public const int Buckets = 256;

    /// <summary>The order of listings: by hash, and so by partition and bucket; then by key.</summary>
    public static IComparer<Key> Order { get; } = Comparer<Key>.Create(
        static (left, right) => left.Hash == right.Hash ? left.CompareTo(right) : left.Hash.CompareTo(right.Hash));

    public static EntryStamp Of(Entry entry) => new(entry.Key, entry.Version, entry.IsTombstone, entry.Value.Length);

    /// <summary>The 8 bits of the key's hash that follow its partition.</summary>
    public static int BucketOf(Key key) => (byte)(key.Hash >> 48);

    /// <summary>Like <see cref="Entry.Supersedes"/>, given that one version has one value.</summary>
    public bool Supersedes(EntryStamp? other) =>
        other is not { } held || Version > held.Version
        || (Version == held.Version && IsTombstone && !held.IsTombstone);
}
