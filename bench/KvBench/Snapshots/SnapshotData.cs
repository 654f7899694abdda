using System.Text.Json;

namespace KvBench.Snapshots;

/// <summary>Entries under random keys, the same in every run.</summary>
/// <param name="Name">As <c>--only</c> takes it.</param>
internal sealed record SnapshotData(string Name, string Title, int Entries, Func<Random, byte[]> NextValue)
{
    public const string Prefix = "k/";

    private static readonly string[] Words =
    [
        "black", "white", "green", "large", "small", "cotton", "steel", "wooden", "folding", "portable", "chair",
        "table", "lamp", "shirt", "kettle", "cable", "basket", "mirror", "blanket", "notebook",
    ];

    public static SnapshotData[] All(int megabytes, int smallEntries) =>
    [
        new("json", "JSON of 1 KB", megabytes * 1_000, Order),
        new("random", "random, 30 KB", megabytes * 1_000 / 30, random => Bytes(random, 30_000)),
        new("small", "random, 8 bytes", smallEntries, random => Bytes(random, 8)),
    ];

    /// <summary>Writes a file for <c>akka-kv import</c>.</summary>
    /// <returns>The bytes of its keys and values.</returns>
    public long WriteTo(string path)
    {
        var random = new Random(1);
        var bytes = 0L;
        using var file = new StreamWriter(path);
        for (var i = 0; i < Entries; i++)
        {
            var (key, value) = (Prefix + random.GetHexString(16), NextValue(random));
            file.WriteLine(JsonSerializer.Serialize(new { key, valueBase64 = value }));
            bytes += key.Length + value.Length;
        }

        return bytes;
    }

    private static byte[] Bytes(Random random, int count)
    {
        var bytes = new byte[count];
        random.NextBytes(bytes);
        return bytes;
    }

    /// <summary>As in a real document, names and words repeat, while ids and numbers do not.</summary>
    private static byte[] Order(Random random) => JsonSerializer.SerializeToUtf8Bytes(new
    {
        id = new Guid(Bytes(random, 16)),
        customer = new Guid(Bytes(random, 16)),
        createdAt = DateTime.UnixEpoch.AddSeconds(random.Next()),
        items = Enumerable.Range(0, 8).Select(_ => new
        {
            product = new Guid(Bytes(random, 16)),
            name = string.Join(' ', random.GetItems(Words, 3)),
            quantity = random.Next(1, 10),
            price = random.Next(100, 100_000) / 100m,
        }),
    });
}
