namespace KvCommands.Snapshots.Archive;

/// <summary>The last line of a <see cref="ChangeFile"/>.</summary>
internal sealed record ChangeTrailer
{
    public const int CurrentFormat = 1;

    public int Format { get; init; } = CurrentFormat;

    /// <summary>The snapshot's id, a slash and the file's name. So a file that was moved is not believed.</summary>
    public required string File { get; init; }

    /// <summary>The number of lines before this one.</summary>
    public required long Lines { get; init; }

    /// <summary>Of those lines, with their line breaks.</summary>
    public required string Sha256 { get; init; }

    /// <summary>
    /// The bytes of all files that lead to this one, so that a listing shows a file that was cut off. The first release
    /// with followers has not written it.
    /// </summary>
    public long? SizeBefore { get; init; }

    /// <summary>Resumes the watch, whose events before it are all stored. Null until the watch is synced.</summary>
    public string? Position { get; init; }

    /// <summary>Of all lines up to here, in this file and the earlier ones.</summary>
    public required string HighestVersion { get; init; }

    /// <summary>The point holds no write that began after this ring time. Null if the file ends at no point.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>The point holds every write that a quorum had acknowledged before this ring time.</summary>
    public DateTimeOffset? CompleteUntil { get; init; }

    /// <summary>By the follower's own clock. Null in the files of 1.1.0-alpha.0.2418.</summary>
    public DateTimeOffset? StoredAt { get; init; }

    /// <summary>The <see cref="Change.Point"/> of the point's corrections.</summary>
    public string? Corrections { get; init; }

    /// <exception cref="JsonException">It is damaged.</exception>
    /// <exception cref="NotSupportedException">It has another format; the message follows the file's name.</exception>
    public static ChangeTrailer Parse(ReadOnlySpan<byte> line)
    {
        // Another format may have other members.
        var format = JsonSerializer.Deserialize<Header>(line, Change.Json)?.Format ?? throw new JsonException();
        return format == CurrentFormat
            ? JsonSerializer.Deserialize<ChangeTrailer>(line, Change.Json)!
            : throw new NotSupportedException(
                $"has format {format}, but this release reads format {CurrentFormat}. Use the release that wrote it.");
    }

    /// <param name="point">The file that it ends.</param>
    public PointTimes TimesOf(ChangeFile point) => new(point, CompleteUntil!.Value, StoredAt);

    public byte[] ToLine() => JsonSerializer.SerializeToUtf8Bytes(this, Change.Json);

    private sealed record Header(int? Format);
}
