using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.IO.Compression;
using System.Text.Json.Nodes;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Store;

/// <summary>
/// Every snapshot and point that a bucket has ever held. It reads the files as the manual describes their layout, with
/// none of the commands' code.
/// </summary>
internal sealed class Ledger
{
    private readonly ConcurrentDictionary<string, Backup> _byFile = new();
    private readonly ConcurrentDictionary<string, Chain> _chains = new();
    private readonly ConcurrentQueue<Backup> _all = new();
    private readonly Bucket _bucket;

    public Ledger(Bucket bucket)
    {
        _bucket = bucket;
        bucket.Written += Take;
    }

    public event Action<Backup>? Added;

    /// <summary>In the order in which they were stored.</summary>
    public IEnumerable<Backup> All => _all;

    public IEnumerable<Backup> Points => _all.Where(backup => backup.Point is not null);

    /// <summary>Whether all its files are there now, and whole.</summary>
    public bool IsIntact(Backup backup) => backup.Files.All(file => _bucket.IsIntact(file.Folder, file.Name));

    private static List<JsonNode> LinesOf(byte[] packed)
    {
        using var text = new StreamReader(new GZipStream(new MemoryStream(packed), CompressionMode.Decompress));
        var lines = text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return [.. lines.Select(line => JsonNode.Parse(line)!)];
    }

    private static Backup With(Backup backup, IEnumerable<JsonNode> lines) => backup with
    {
        Entries = lines.Aggregate(backup.Entries, (entries, line) => line["value"] is not null
            ? entries.SetItem((string)line["key"]!, Held.In(line))
            : entries.Remove((string)line["key"]!)),
    };

    private void Take(string folder, string name, byte[] content)
    {
        if (folder.Split(".changes") is [var id, _])
            TakeChanges(id, folder, name, LinesOf(content));
        else if (name == "snapshot.json")
            TakeManifest(folder, JsonNode.Parse(content)!);
        else if (content.Length > 0)
            _byFile[$"{folder}/{name}"] = With(new(folder), LinesOf(content));
    }

    private void TakeManifest(string id, JsonNode manifest)
    {
        var parts = manifest["parts"]!.AsArray().Select(part => (string)part!["name"]!).ToList();
        Add(_byFile[id] = new(id)
        {
            Prefix = (string)manifest["prefix"]!,
            IsFollowed = (bool?)manifest["followed"] == true,
            CompleteUntil = (DateTimeOffset)manifest["startedAt"]!,
            Entries = parts.SelectMany(part => _byFile[$"{id}/{part}"].Entries).ToImmutableDictionary(),
            Files = [.. parts.Append("snapshot.json").Select(name => (id, name))],
        });
    }

    /// <summary>Files may precede their snapshot, so the two are joined only at a point.</summary>
    private void TakeChanges(string id, string folder, string name, List<JsonNode> lines)
    {
        var (number, previous, writer) = (int.Parse(name[..8]), name[9..15], name[16..22]);
        var before = number == 1 ? new([], [], []) : _chains[$"{folder}/{number - 1}-{previous}"];
        var changes = lines[..^1].Where(line => line["point"] is null);
        var chain = _chains[$"{folder}/{number}-{writer}"] = before with
        {
            Changes = before.Changes.SetItems(changes.Select(line => KeyValuePair.Create((string)line["key"]!, line))),
            Corrections = before.Corrections.AddRange(lines.Where(line => line["point"] is not null)),
            Files = before.Files.Add((folder, name)),
        };
        var trailer = lines[^1];
        if ((DateTimeOffset?)trailer["time"] is not { } time)
            return;

        var corrections = chain.Corrections.Where(line => (string?)line["point"] == (string?)trailer["corrections"]);
        Add(With(_byFile[id], chain.Changes.Values.Concat(corrections)) with
        {
            Point = time,
            CompleteUntil = (DateTimeOffset)trailer["completeUntil"]!,
            Files = _byFile[id].Files.AddRange(chain.Files),
        });
    }

    private void Add(Backup backup)
    {
        backup = backup with { StoredAt = _bucket.Now };
        _all.Enqueue(backup);
        Added?.Invoke(backup);
    }

    /// <summary>A file of changes, and those before it.</summary>
    /// <param name="Changes">The last line of each key.</param>
    private sealed record Chain(
        ImmutableDictionary<string, JsonNode> Changes, ImmutableList<JsonNode> Corrections,
        ImmutableList<(string Folder, string Name)> Files);
}

/// <summary>A state that can be restored: a snapshot, or one of its points.</summary>
internal sealed record Backup(string Id)
{
    public string Prefix { get; init; } = "";

    public bool IsFollowed { get; init; }

    public DateTimeOffset? Point { get; init; }

    public DateTimeOffset StoredAt { get; init; }

    /// <summary>It claims to hold every write that was acknowledged before this time.</summary>
    public DateTimeOffset CompleteUntil { get; init; }

    public ImmutableDictionary<string, Held> Entries { get; init; } = [];

    /// <summary>All that it needs.</summary>
    public ImmutableList<(string Folder, string Name)> Files { get; init; } = [];

    /// <inheritdoc cref="SavedState.Name"/>
    public string Name => Point is null ? Id : $"{Id}/{Files[^1].Name}";

    public override string ToString() =>
        Point is null ? $"the snapshot {Id}" : $"the point {Trace.Show(Point)} of {Id}";
}

/// <summary>The value of a key, wherever it is held.</summary>
internal sealed record Held(string Value, DateTimeOffset? ExpiresAt)
{
    /// <param name="line">Of an export, a snapshot or a file of changes.</param>
    public static Held In(JsonNode line) => new((string)line["value"]!, (DateTimeOffset?)line["expiresAt"]);
}
