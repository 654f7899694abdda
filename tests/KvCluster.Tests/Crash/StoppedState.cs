using System.Buffers.Binary;
using RocksDbSharp;

namespace KvCluster.Tests.Crash;

/// <summary>What a state on the disk knows of itself, read without the node's code.</summary>
/// <param name="Journal">Whose events it has; empty when it was never whole.</param>
/// <param name="SequenceNr">It has all events up to this one.</param>
/// <param name="UnknownFiles">Files that were being written, or deleted: it does not need them.</param>
internal sealed record StoppedState(string Journal, long SequenceNr, IReadOnlyList<string> UnknownFiles)
{
    public static StoppedState Of(string folder)
    {
        if (!File.Exists(Path.Combine(folder, "CURRENT")))
            return new StoppedState("", 0, []);
        var families = new ColumnFamilies();
        foreach (var name in RocksDb.ListColumnFamilies(new DbOptions(), folder))
            families.Add(name, new ColumnFamilyOptions());
        using var db = RocksDb.OpenReadOnly(new DbOptions(), folder, families, false);
        var known = db.GetLiveFilesMetadata().Select(file => file.FileMetadata.FileName.TrimStart('/')).ToHashSet();
        var unknown = Directory.GetFiles(folder, "*.sst").Select(file => Path.GetFileName(file))
            .Where(name => !known.Contains(name)).ToArray();
        if (!db.TryGetColumnFamily("meta", out var meta) || db.Get("journal"u8, meta) is not { } journal)
            return new StoppedState("", 0, unknown);
        var mark = db.Get("mark"u8, meta) is { } bytes ? BinaryPrimitives.ReadInt64BigEndian(bytes) : 0;
        return new StoppedState(Encoding.ASCII.GetString(journal), mark, unknown);
    }
}
