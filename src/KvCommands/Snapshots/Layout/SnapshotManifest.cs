using System.Text.Json.Serialization;

namespace KvCommands.Snapshots.Layout;

/// <summary>The content of <c>snapshot.json</c>. It is written last, and makes a snapshot complete.</summary>
internal sealed record SnapshotManifest
{
    public const int MaxSize = 64 << 20;
    public const int MaxLine = 256 << 20;

    private const int PlainFormat = 1;
    private const int FollowedFormat = 2;

    private static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web)
        {
            RespectNullableAnnotations = true,
            RespectRequiredConstructorParameters = true,
            WriteIndented = true,
            NewLine = "\n",
        };

    /// <summary>A reader that knows no changes must neither restore nor prune a follower's snapshot.</summary>
    public int Format => Followed ? FollowedFormat : PlainFormat;

    /// <summary>The ring's identity; null if it had none yet.</summary>
    public required string? Ring { get; init; }

    public required string Prefix { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>No entry was read after this ring time.</summary>
    public required DateTimeOffset EndedAt { get; init; }

    /// <summary>It holds each transaction wholly or not at all. Earlier releases neither write nor read this.</summary>
    public bool WholeTransactions { get; init; }

    /// <summary>The nodes that the save went on without. Null from an earlier release, which ignores it.</summary>
    public IReadOnlyList<string>? LeftOut { get; init; }

    /// <summary>A follower has saved it, and stores changes beside it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Followed { get; init; }

    /// <summary>In hexadecimal, as in an ETag; zero without entries.</summary>
    public required string HighestVersion { get; init; }

    /// <summary>In bytes, without the line break.</summary>
    public required int LongestLine { get; init; }

    /// <summary>Repeats the sum over the parts, so that a list without its last part is noticed.</summary>
    public required long Entries { get; init; }

    public required IReadOnlyList<SnapshotPart> Parts { get; init; }

    /// <exception cref="FormatException">Its message follows the file's name.</exception>
    public static SnapshotManifest Parse(ReadOnlySpan<byte> json)
    {
        try
        {
            // Another format may have other members.
            var format = JsonSerializer.Deserialize<Header>(json, Json)?.Format ?? throw new JsonException();
            if (format is not (PlainFormat or FollowedFormat))
            {
                throw new FormatException(
                    $"has format {format}, but this release reads formats {PlainFormat} and {FollowedFormat}. "
                    + "Use the release that saved it.");
            }

            var manifest = JsonSerializer.Deserialize<SnapshotManifest>(json, Json)!;
            return manifest.Fault() is { } fault ? throw new FormatException($"is damaged: {fault}.") : manifest;
        }
        catch (JsonException e)
        {
            throw new FormatException($"is damaged or cut off at line {(e.LineNumber ?? 0) + 1}.", e);
        }
    }

    public byte[] ToJson() => [.. JsonSerializer.SerializeToUtf8Bytes(this, Json), (byte)'\n'];

    /// <summary>The time in a version, which is all but its lowest 20 bits.</summary>
    /// <param name="version">In hexadecimal.</param>
    public static DateTimeOffset TimeOf(string version) =>
        DateTimeOffset.FromUnixTimeMilliseconds((long)(Convert.ToUInt64(version, 16) >> 20));

    /// <summary>The time in the highest version.</summary>
    public DateTimeOffset LastWrite() => TimeOf(HighestVersion);

    /// <returns>Why <see cref="ToJson"/> could not be read again; null if it could.</returns>
    public string? WhyUnreadable() => Fault() ?? (ToJson().Length is > MaxSize and var size
        ? $"its manifest has {size:N0} bytes, and the limit is {MaxSize:N0}"
        : null);

    /// <returns>How it contradicts itself or a limit; null if it does not.</returns>
    public string? Fault()
    {
        if (!ulong.TryParse(HighestVersion, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out _))
            return "highestVersion is not a version";
        if (LongestLine is < 0 or > MaxLine)
            return $"its longest line has {LongestLine:N0} bytes, and the limit is {MaxLine:N0}";
        if (Parts.Count > SnapshotNames.MaxParts)
            return $"it has {Parts.Count:N0} parts, and the limit is {SnapshotNames.MaxParts:N0}";
        if (Parts.Select(FaultOf).FirstOrDefault(found => found is not null) is { } fault)
            return fault;
        var sum = Parts.Sum(part => part.Entries);
        return sum == Entries ? null : $"it counts {Entries:N0} entries, but its parts add up to {sum:N0}";
    }

    private string? FaultOf(SnapshotPart? part, int index)
    {
        var name = SnapshotNames.Part(index + 1);
        // Any other name could lead out of the snapshot's folder.
        if (part is null || part.Name != name)
            return $"part {index + 1} is not named {name}";
        // A part is read into memory.
        if (part.Size < 1 || part.Size > 2L * (SnapshotPart.FullLength + LongestLine))
            return $"{name} cannot have {part.Size:N0} bytes";
        if (part.Entries is < 1 or > SnapshotPart.FullLength)
            return $"{name} cannot have {part.Entries:N0} entries";
        if (!part.HoldsOnly(Prefix))
            return $"the keys of {name} lie outside the prefix";
        var follows = index == 0 || SnapshotPart.Precedes(Parts[index - 1].LastKey, part.FirstKey);
        return follows && !SnapshotPart.Precedes(part.LastKey, part.FirstKey)
            ? null
            : $"the keys of {name} are out of order";
    }

    private sealed record Header(int Format);
}
