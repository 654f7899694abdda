using System.Text;
using KvBench.Clients;

namespace KvBench.Comparison;

/// <summary>The loads of the comparison. Small keys and values are those of <c>bench/lua/keys.lua</c>.</summary>
/// <param name="keys">How many small keys there are; at least <see cref="BatchSize"/>.</param>
internal sealed class Workloads(int keys)
{
    public const int BatchSize = 100;

    private const int LargeKeys = 1_000;
    private const int LargeSize = 100_000;

    private static readonly byte[][] SmallValues =
        [.. Enumerable.Range(1, 1_000).Select(number => Encoding.ASCII.GetBytes($"value{number}"))];

    /// <summary>Large values are cut from these random bytes, so that no store can compress them.</summary>
    private static readonly Lazy<byte[]> Noise = new(() =>
    {
        var bytes = new byte[64 << 20];
        new Random(0).NextBytes(bytes);
        return bytes;
    });

    /// <summary>Large values come last: they leave the most work behind.</summary>
    public IReadOnlyList<Workload> All =>
    [
        new("put", "PUT, 64 connections", 64, SmallPut),
        new("get", "GET, 64 connections", 64, SmallGet) { Writes = false },
        new("put-one", "PUT, one connection", 1, SmallPut),
        new("get-one", "GET, one connection", 1, SmallGet) { Writes = false },
        new("conditional", "conditional PUT, 64 connections", 64, PutToOwnKey) { NeedsKeys = false },
        new("batch", "entries in batches of 100, 16 connections", 16, RandomBatch) { Entries = BatchSize },
        new("large", "PUT of 100 KB, 16 connections", 16, LargePut) { NeedsKeys = false },
    ];

    /// <summary>Writes every small key once.</summary>
    public IEnumerable<Batch> Filling => Enumerable.Range(1, keys)
        .Select(number => new Put(KeyOf(number), SmallValues[number % SmallValues.Length]))
        .Chunk(BatchSize)
        .Select(puts => new Batch(puts));

    private static string KeyOf(int number) => $"key{number}";

    private static byte[] SmallValue(Random random) => SmallValues[random.Next(SmallValues.Length)];

    private static PutIfUnchanged PutToOwnKey(int connection, Random random) =>
        new(new Put($"own{connection + 1}", SmallValue(random)));

    private static Put LargePut(int connection, Random random) => new(
        $"large{random.Next(LargeKeys) + 1}",
        Noise.Value.AsMemory(random.Next(Noise.Value.Length - LargeSize), LargeSize));

    private Put SmallPut(int connection, Random random) => new(KeyOf(random.Next(keys) + 1), SmallValue(random));

    private Get SmallGet(int connection, Random random) => new(KeyOf(random.Next(keys) + 1));

    /// <summary>Neither store lets a batch repeat a key, so each put draws from its own part of them.</summary>
    private Batch RandomBatch(int connection, Random random)
    {
        var part = keys / BatchSize;
        var puts = new Put[BatchSize];
        for (var i = 0; i < puts.Length; i++)
            puts[i] = new Put(KeyOf(i * part + random.Next(part) + 1), SmallValue(random));
        return new Batch(puts);
    }
}
