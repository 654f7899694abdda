using System.Text;
using System.Text.Json.Serialization;

namespace Akka.Kv.Client.Transport.Messages;

/// <summary>The JSON documents that nodes send.</summary>
[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web, RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(Problem))]
[JsonSerializable(typeof(WireDeletion))]
[JsonSerializable(typeof(WireEntry))]
[JsonSerializable(typeof(WirePage))]
[JsonSerializable(typeof(WireResults))]
[JsonSerializable(typeof(WireShare))]
[JsonSerializable(typeof(WireSynced))]
[JsonSerializable(typeof(WireView))]
internal sealed partial class Wire : JsonSerializerContext
{
    public static KvVersion VersionOf(string? text) =>
        KvVersion.TryParse(text, out var version) ? version : throw new InvalidDataException("It has no version");

    public static long CounterOf(ReadOnlySpan<byte> text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var counter)
            ? counter
            : throw new InvalidDataException("The answer to an increment is not a number");

    /// <param name="refusal">The refusal of an increment that would have passed a bound.</param>
    public static long FoundCounterOf(Problem? refusal) => CounterOf(Encoding.ASCII.GetBytes(refusal?.Counter ?? ""));
}

internal sealed record WireEntry(
    string Key, string? Version = null, byte[]? Value = null, long? ExpiresAt = null, int? Size = null,
    bool Expired = false)
{
    public KvEntry ToEntry() => new(
        Key, Value ?? throw new InvalidDataException("An entry has no value"), Wire.VersionOf(Version),
        Expiry.FromUnixMilliseconds(ExpiresAt));

    public KvKeyInfo ToKeyInfo() => new(Key, Wire.VersionOf(Version), Expiry.FromUnixMilliseconds(ExpiresAt));

    public KvKeySize ToKeySize() => new(Key, Size ?? throw new InvalidDataException("An entry has no size"));
}

internal sealed record WirePage(
    WireEntry[] Entries, string? Next = null, string[]? Folders = null, string[]? Absent = null);

internal sealed record WireSynced(long? At = null, WireCut? Cut = null);

/// <param name="View">Null if the ring had never written a transaction.</param>
internal sealed record WireCut(long CompleteUntil, string? View = null);

internal sealed record WireView(string View);

internal sealed record WireDeletion(int Deleted, string? Next = null);

internal sealed record WireShare(HashSet<byte> Partitions, string? Zone = null);

internal sealed record WireResults(WireResult[] Results);

internal sealed record WireResult(
    string Key, int Status, string? Version = null, byte[]? Value = null, long? ExpiresAt = null,
    Problem? Problem = null, int? Index = null);
