namespace KvNode.Storage.Buffered;

/// <summary>Orders expiring entries by expiry time, then by key.</summary>
internal sealed class ExpiryOrder : IComparer<Entry>
{
    public static ExpiryOrder Instance { get; } = new();

    public int Compare(Entry? left, Entry? right) => left!.ExpiresAt!.Value.CompareTo(right!.ExpiresAt!.Value) switch
    {
        0 => left.Key.CompareTo(right.Key),
        var byExpiry => byExpiry,
    };
}
