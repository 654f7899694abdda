using KvNode.Restore;

namespace KvNode.Tests.Restore;

/// <summary>Rings and backups whose nodes are named by one letter each.</summary>
internal static class Restores
{
    /// <summary>Ring time, in Unix milliseconds.</summary>
    public const long Now = 5000;

    /// <summary>For a node that was never restored.</summary>
    public static RingRestore None => new(store: null, "a:1", RingCopies.All, () => Assert.Fail("a restore began"));

    /// <summary>All members have started, and the ring has its identity.</summary>
    public static RingState RingOf(string nodes, int copies) => RingState.Of(nodes.Select(node => $"{node}:1"))
        .WithEach(node => node.Renew(1)).With(new RingHeader(RingLevel.Identified, 7, RingCopies.Of(copies)));

    public static RestoredBackup BackupOf(char node, RingState ring, bool isWhole = true) => new(
        $"{node}:1", ring.Identity, BackupShare.Of(HashRing.Of(ring), ring.Find($"{node}:1")!.Member, _ => isWhole));

    public static RestoredBackup[] BackupsOf(string nodes, RingState ring) =>
        [.. nodes.Select(node => BackupOf(node, ring))];

    /// <summary>The node has loaded its share of this snapshot, for a ring with so many copies.</summary>
    public static RestoredBackup LoadOf(char node, RingState ring, string id = "S", int copies = 3) =>
        SnapshotRules.AsBackup(
            $"{node}:1", new LoadedSnapshot(id, SnapshotRules.VersionOf(1000).Value),
            SnapshotRules.ShareOf(ring, $"{node}:1", copies));

    /// <param name="kind">
    /// <c>S</c> and <c>T</c> have loaded those snapshots; <c>A</c> was approved with the first and <c>M</c> has merged
    /// it; <c>C</c> has loaded it with a clock that was ahead; <c>B</c> and <c>r</c> have a backup; <c>e</c> is empty.
    /// </param>
    public static RestoreRecord RecordOf(char node, char kind, RingState ring, int copies)
    {
        var load = LoadOf(node, ring, kind == 'T' ? "T" : "S", copies);
        return kind switch
        {
            'e' => new(Backup: null),
            'B' or 'r' => new(BackupOf(node, ring)),
            'C' => new(load with { Snapshot = load.Snapshot! with { SkippedUntil = Now + 1 } }),
            _ => new(load, IsMerged: kind == 'M') { Voters = kind is 'A' or 'M' ? VotersOf("ab", ring) : null },
        };
    }

    /// <summary>The nodes as voters, each on the first folder that this ring knows.</summary>
    public static Dictionary<string, long> VotersOf(string nodes, RingState ring) =>
        nodes.ToDictionary(node => $"{node}:1", node => ring.Find($"{node}:1")!.First);

    /// <summary>The ring as its members see it if they all believe that this incarnation is their first.</summary>
    public static RingState FoundedAt(this RingState ring, long first) =>
        ring.WithEach(node => node with { First = first, Incarnation = first });

    public static RingState Emptied(this RingState ring, char node) => ring.With(ring.Find($"{node}:1")!.Renew(2));
}
