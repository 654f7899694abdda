using System.Text.Json;

namespace KvBench.Volume;

/// <summary>
/// The entries that a folder of nodes holds, and what else a later run must know to use it again. An entry's key and
/// value follow from its number, so any can be verified.
/// </summary>
/// <param name="RemotePorts">They name the nodes in their ring. The last is the spare's.</param>
internal sealed record Stock(int ValueSize, int[] RemotePorts)
{
    public const string Prefix = "data/";

    private const string FileName = "stock.json";

    /// <summary>Values are cut from these bytes, far apart for any compression, and alike in every run.</summary>
    private static readonly byte[] Noise = NewNoise();

    /// <summary>The entries with lower numbers are on all their replicas.</summary>
    public long Count { get; set; }

    /// <summary>The bytes of a key and its value.</summary>
    public int EntrySize => Prefix.Length + 16 + ValueSize;

    /// <summary>Null if the folder has none.</summary>
    public static Stock? Load(string folder) => Path.Combine(folder, FileName) is var file && File.Exists(file)
        ? JsonSerializer.Deserialize<Stock>(File.ReadAllText(file))
        : null;

    public void Save(string folder) =>
        File.WriteAllText(Path.Combine(folder, FileName), JsonSerializer.Serialize(this));

    public Put PutOf(long number)
    {
        var hash = Scatter((ulong)number);
        var start = (int)(hash % (ulong)(Noise.Length - ValueSize));
        return new Put($"{Prefix}{hash:x16}", Noise.AsMemory(start, ValueSize));
    }

    public Put Any(Random random) => PutOf(random.NextInt64(Count));

    /// <summary>Each step can be undone, so no two numbers get the same key.</summary>
    private static ulong Scatter(ulong number)
    {
        for (var round = 0; round < 3; round++)
            number = (number ^ (number >> 32)) * 0x9e3779b97f4a7c15 + 1;
        return number;
    }

    private static byte[] NewNoise()
    {
        var noise = new byte[64 << 20];
        new Random(1).NextBytes(noise);
        return noise;
    }
}
