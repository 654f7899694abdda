using System.Text.Json.Serialization;

namespace KvCommands.Bulk.Export;

/// <summary>What is exported, and how far that has come.</summary>
internal sealed record ExportState(string Prefix, FileFormat Format)
{
    /// <summary>Without nodes for a pipe, which is never resumed.</summary>
    [JsonRequired]
    public RingFingerprint Ring { get; init; } = new([]);

    /// <summary>The last key that was written; null before the first.</summary>
    public string? After { get; init; }

    public long Entries { get; init; }

    /// <summary>The bytes that hold these entries.</summary>
    public long Length { get; init; }

    /// <summary>The nodes without which some of these entries were listed.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>Among the entries of this run; a resumed export starts anew.</summary>
    [JsonIgnore]
    public KvVersion HighestVersion { get; init; }
}
