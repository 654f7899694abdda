using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using KvNode.Files;
using KvNode.History;
using KvNode.Restore;
using KvPlatform;

namespace KvNode.Backup;

/// <summary>
/// Lists the files of a backup. It is written once all else is on disk, so a folder without it is not a backup.
/// </summary>
/// <param name="Format">The version of the manifest's format.</param>
/// <param name="Time">When the backup began. It contains every write acknowledged before then.</param>
/// <param name="Node">The address of the node that was backed up.</param>
/// <param name="Entries">The number of entries, including tombstones.</param>
/// <param name="Files">All files except the manifest, in the order in which they are restored.</param>
internal sealed record BackupManifest(
    int Format, DateTimeOffset Time, string Node, long Entries, IReadOnlyList<BackupFile> Files)
{
    public const string FileName = "backup.json";
    public const int KnownFormat = 2;

    /// <summary>Used by backups of format 2 data folders, which hold an entry table instead of a state.</summary>
    private const int Format2 = 1;

    private const string StatePrefix = $"{FolderFiles.StateName}/";

    private static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web) { WriteIndented = true, NewLine = "\n" };

    /// <summary>The identity of the node's ring, in hexadecimal; null if the ring had none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Ring { get; init; }

    /// <summary>How many nodes that ring had declared dead.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int DeadNodes { get; init; }

    /// <summary>Whether the node's folder had format 6.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasTransactions { get; init; }

    /// <summary>This and the next four are the <see cref="BackupShare"/>; all are null if it is not known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Members { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? NewMembers { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ZonePlace>? Places { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Copies { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<int>? Partitions { get; init; }

    /// <inheritdoc cref="RestoredBackup.Watermarks"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BackupWatermarks? Watermarks { get; init; }

    /// <summary>What a restored node has to remember of its backup.</summary>
    [JsonIgnore]
    public RestoredBackup Source => new(
        NodeAddress.Canonical(Node), RingIdentity ?? 0,
        Members is null ? null : new BackupShare(Members, Copies!.Value, Partitions!, NewMembers) { Places = Places })
    {
        Time = Time.ToUnixTimeMilliseconds(),
        HasTransactions = HasTransactions,
        Watermarks = Watermarks,
    };

    /// <summary>The ring that the entries belong to, and until when they have followed it.</summary>
    [JsonIgnore]
    public Lineage Lineage =>
        new(RingIdentity ?? 0, Time.ToUnixTimeMilliseconds(), DeadNodes) { HasTransactions = HasTransactions };

    /// <summary>The total size of the files, in bytes.</summary>
    [JsonIgnore]
    public long Size => Files.Sum(file => file.Size);

    private ulong? RingIdentity =>
        ulong.TryParse(Ring, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var identity) ? identity : null;

    /// <exception cref="IOException">The manifest is missing, damaged or in an unknown format.</exception>
    public static BackupManifest Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        BackupManifest? manifest;
        try
        {
            manifest = JsonSerializer.Deserialize<BackupManifest>(File.ReadAllText(path), Json);
        }
        catch (DirectoryNotFoundException e)
        {
            throw new IOException($"there is no folder {folder}. Name a backup, or a place with snapshots", e);
        }
        catch (FileNotFoundException e)
        {
            throw new IOException(
                $"{folder} is not a complete backup: it has no {FileName}, which is written last. The backup was "
                + "interrupted, or this is the wrong folder. It holds no snapshots either", e);
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException(
                $"access to {path} is denied. Only its owner can read a backup or a snapshot: give it to the node's "
                + "user, as with 'chown -R'", e);
        }
        catch (JsonException e)
        {
            throw new IOException($"{path} is damaged: {e.Message}", e);
        }

        manifest?.Check(path);
        return manifest ?? throw new IOException($"{path} is damaged: the manifest is empty");
    }

    /// <summary>A line for the operator, and a second one if the backup has transactions.</summary>
    /// <param name="folder">The backup folder.</param>
    public string Describe(string folder) => string.Create(
        CultureInfo.InvariantCulture,
        $"{folder}: the node {Node} at {Time:O}, {Entries} {(Entries == 1 ? "entry" : "entries")}, "
        + $"{Size} bytes in {Files.Count} {(Files.Count == 1 ? "file" : "files")}")
        + (HasTransactions ? $"{Environment.NewLine}This ring uses transactions. {RestoredBackup.Caveat}" : "");

    /// <exception cref="IOException">It cannot be written.</exception>
    public void Write(string folder) =>
        DiskSync.Replace(Path.Combine(folder, FileName), JsonSerializer.SerializeToUtf8Bytes(this, Json));

    private void Check(string path)
    {
        if (Format is not KnownFormat and not Format2)
        {
            throw new IOException(
                $"{path} has format {Format}, but this release supports only formats {Format2} and {KnownFormat}");
        }

        if (Ring is not null && RingIdentity is null)
            throw new IOException($"{path} is damaged: '{Ring}' is not a valid ring identity");

        var names = Files?.Select(file => file.Name).ToList() ?? [];
        var data = names.Except([FolderFiles.ClockName, FolderFiles.FormatName]).ToList();
        var isWhole = data.Count == names.Count - 2 && data.Count > 0 && names[^1] == FolderFiles.FormatName
            && data.All(name => Format == Format2 ? name == FolderFiles.EntriesName : IsOfState(name));
        if (!isWhole)
            throw new IOException($"{path} is damaged: it does not list the files of a backup");
        if (Node is null || !HasValidShare())
            throw new IOException($"{path} is damaged: its node, members, copies or partitions are missing or invalid");
        if (Places is not null && (Places.Count != Members?.Count || !Places.All(IsPlace)))
            throw new IOException($"{path} is damaged: its places do not give each member a zone and a name");
        if (Watermarks is { IsComplete: false })
            throw new IOException($"{path} is damaged: its watermarks do not cover all {Key.Partitions} partitions");
    }

    private bool HasValidShare() => (Members, Copies, Partitions) is (null, null, null)
        || (AreMembers(Members) && AreMembers(NewMembers ?? Members) && Copies is > 0 and <= RingCopies.All
            && Partitions is { Count: <= Key.Partitions } && Partitions.All(one => one is >= 0 and < Key.Partitions));

    private static bool IsPlace(ZonePlace? place) => place is { Zone: not null, Name: not null };

    private static bool AreMembers(IReadOnlyList<string?>? nodes) => nodes is { Count: > 0 and <= HashRing.MaxMembers }
        && nodes.OfType<string>().DistinctBy(NodeAddress.Canonical).Count() == nodes.Count;

    /// <summary>Keeps a tampered manifest from placing files outside the state folder.</summary>
    private static bool IsOfState(string? name) =>
        name is not null && name.StartsWith(StatePrefix, StringComparison.Ordinal)
        && FileNames.IsPortable(name[StatePrefix.Length..]);
}

/// <param name="Name">The path relative to the backup folder.</param>
/// <param name="Size">Bytes.</param>
/// <param name="Sha256">Hexadecimal, lower case, as <c>sha256sum</c> prints it.</param>
internal sealed record BackupFile(string Name, long Size, string Sha256);
