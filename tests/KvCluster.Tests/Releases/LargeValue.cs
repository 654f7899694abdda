namespace KvCluster.Tests.Releases;

/// <summary>A value for a blob file, which no node may write while it could still go back.</summary>
internal static class LargeValue
{
    private const string Key = "large";
    private const string AllReplicas = "ack=3&from=3";

    private static readonly string Value = new('v', 40_000);

    public static async Task Write(Node through)
    {
        using var client = new RawClient(through.Url);
        await Eventually.Holds(
            () => client.Put(Key, Value, AllReplicas), put => put.IsSuccess, "all replicas take a large value",
            Eventually.Patience);
    }

    public static async Task Read(Node through)
    {
        using var client = new RawClient(through.Url);
        await Eventually.Holds(
            () => client.Get(Key, AllReplicas), get => get.Body == Value, "all replicas read the large value",
            Eventually.Patience);
    }
}
