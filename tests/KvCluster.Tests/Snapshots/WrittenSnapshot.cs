using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;

namespace KvCluster.Tests.Snapshots;

/// <summary>A snapshot in the manual's layout, made without a ring, so that it can be of any time.</summary>
internal sealed class WrittenSnapshot : IDisposable
{
    private const int PartEntries = 200;

    private readonly TestFolder _folder = new();

    /// <param name="value">The value of every key.</param>
    /// <param name="age">Of its last write.</param>
    /// <param name="expiries">Of some keys, by their numbers.</param>
    public WrittenSnapshot(
        int entries, string value = "saved", TimeSpan age = default, Dictionary<int, DateTimeOffset>? expiries = null)
    {
        var time = TimeProvider.System.GetUtcNow() - age;
        Id = $"{time.UtcDateTime:yyyyMMdd'T'HHmmss.fff}Z-{Checksum(Encoding.UTF8.GetBytes(Place))[..6]}";
        Highest = ((ulong)time.ToUnixTimeMilliseconds() << 20) | 0xFFFFF;
        Entries = Enumerable.Range(0, entries).ToDictionary(KeyOf, _ => value);
        Directory.CreateDirectory(PathOf(""));
        var parts = Enumerable.Range(0, entries).Chunk(PartEntries)
            .Select((numbers, index) => WritePart($"{index + 1:D5}.jsonl.gz", numbers, value, expiries ?? [])).ToList();
        File.WriteAllText(PathOf("snapshot.json"), JsonSerializer.Serialize(new
        {
            format = 1,
            ring = "00000000000000aa",
            prefix = "",
            startedAt = time,
            endedAt = time,
            wholeTransactions = true,
            highestVersion = $"{Highest:x16}",
            longestLine = value.Length + 100,
            entries,
            parts,
        }));
    }

    public string Place => _folder.Path;

    public string Id { get; }

    public ulong Highest { get; }

    /// <summary>A test may change them, to keep track of what the ring should hold.</summary>
    public Dictionary<string, string> Entries { get; }

    public string[] Options => ["--restore", Place];

    public static string KeyOf(int number) => $"k{number:D5}";

    public string PathOf(string file) => Path.Combine(Place, Id, file);

    public void Dispose() => _folder.Dispose();

    private static string Checksum(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private object WritePart(string name, int[] numbers, string value, Dictionary<int, DateTimeOffset> expiries)
    {
        using (var lines = new StreamWriter(new GZipStream(File.Create(PathOf(name)), CompressionLevel.Fastest)))
        {
            foreach (var number in numbers)
            {
                var expiry = expiries.TryGetValue(number, out var at) ? $",\"expiresAt\":\"{at.UtcDateTime:O}\"" : "";
                lines.Write($"{{\"key\":\"{KeyOf(number)}\",\"value\":\"{value}\"{expiry}}}\n");
            }
        }

        var content = File.ReadAllBytes(PathOf(name));
        return new
        {
            name,
            firstKey = KeyOf(numbers[0]),
            lastKey = KeyOf(numbers[^1]),
            entries = numbers.Length,
            size = content.Length,
            sha256 = Checksum(content),
        };
    }
}
