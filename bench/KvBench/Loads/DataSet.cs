using System.Security.Cryptography;
using System.Text;

namespace KvBench.Loads;

/// <summary>The keys <c>key1</c> to <c>key&lt;count&gt;</c>, their values, and uniform loads on them.</summary>
/// <param name="ValueSize">In bytes; 0 = <c>value1</c> to <c>value1000</c>, as in <c>bench/lua/keys.lua</c>.</param>
internal sealed record DataSet(int Count, int ValueSize = 0, string Prefix = "key")
{
    private static readonly byte[][] SmallValues =
        [.. Enumerable.Range(1, 1_000).Select(number => Encoding.ASCII.GetBytes($"value{number}"))];

    /// <summary>Other values are cut from these random bytes, so that no store can compress them.</summary>
    private static readonly byte[] Noise = RandomNumberGenerator.GetBytes(64 << 20);

    public static DataSet Usual { get; } = new(Scale.Count(100_000));

    public Workload Puts => Mix("PUT", puts: 1);

    public Workload Gets => Mix("GET", puts: 0);

    /// <summary>All keys and values, in bytes.</summary>
    public long LiveBytes() => Enumerable.Range(0, Count).Sum(index => (long)KeyOf(index).Length)
        + (long)(Count * (ValueSize > 0 ? ValueSize : SmallValues.Average(value => value.Length)));

    /// <summary>Writes every key once.</summary>
    public IEnumerable<Request> Filling()
    {
        var puts = Enumerable.Range(0, Count).Select(index => PutOf(index, Random.Shared));
        return ValueSize > 1_000 ? puts : puts.Chunk(100).Select(batch => new Batch(batch));
    }

    /// <param name="puts">The share of PUTs, 0 to 1; the rest are GETs.</param>
    /// <param name="draw">Draws an index below the given count; null = uniformly.</param>
    public Workload Mix(string title, double puts, Func<Random, int, int>? draw = null)
    {
        return new Workload(title, Next) { Data = this };

        Request Next(int caller, Random random)
        {
            var index = draw?.Invoke(random, Count) ?? random.Next(Count);
            return random.NextDouble() < puts ? PutOf(index, random) : new Get(KeyOf(index));
        }
    }

    public Put PutOf(int index, Random random) => new(KeyOf(index), ValueSize == 0
        ? SmallValues[random.Next(SmallValues.Length)]
        : Noise.AsMemory(random.Next(Noise.Length - ValueSize), ValueSize));

    public string KeyOf(int index) => $"{Prefix}{index + 1}";
}
