using KvMessages.Admin;
using KvNode.Admin.Pbm;

namespace KvNode.Tests.Admin;

/// <summary>What the palette <c>kv</c> prints, of a cluster with one node down.</summary>
public sealed class CommandTableTests
{
    private static readonly NodeReport Node = ClusterAnswersTests.ReportOf("a:1") with
    {
        Time = 100_000,
        RingVersion = "02",
        Storage = new StorageReport(Entries: 42, TableBytes: 2048, MemtableBytes: 1024, 0, 0) { FreeBytes = 512 },
        Hints = new HintReport(
            9, 5, 1, [new PendingHints("b:1", 3, 2048, 40_000), new PendingHints("c:1", 1, 10, null)]),
        AntiEntropy = new AntiEntropyReport(7, 1024, 2, RepairedAt: 40_000),
        Transfer = new TransferReport("copying", 0, 0, 0, 0),
        Peers =
        [
            new PeerReport("b:1", "down", "it is gone", 5_000, 0.5, 1.25, 0),
            new PeerReport("c:1", "up", null, 9, 1, 2, 3),
        ],
    };

    private static readonly ClusterReport Cluster = new(
        "a:1", 0, new RingReport("01", "02", [[0, 1], [2, 0], [0, 2], [1, 2]]),
        [
            new MemberReport("a:1", true, null, 0, Node) { Place = "member" },
            new MemberReport("b:1", false, "it is gone", null, null) { Place = "dead" },
            new MemberReport("c:1", true, null, -1.5, ClusterAnswersTests.ReportOf("c:1")) { Place = "member" },
        ]);

    private static readonly KeyReport Key = new("k", 7,
    [
        new ReplicaReport("a:1", "value", null, "1a", 1_700_000_000_000, null, 5, false),
        new ReplicaReport("b:1", "unknown", "it is gone", null, null, null, null, false),
        new ReplicaReport("c:1", "tombstone", null, "1b", 1_700_000_000_001, null, null, true),
    ]);

    [Fact]
    public void Status_has_a_line_a_node_with_the_reason_of_one_that_is_silent() => Assert.Equal(
        """
        NODE STATE REACHABLE PARTITIONS ENTRIES SIZE HINTS CLOCK RING PLACE REPAIRED TRANSFER FREE REASON
        a:1 ready yes 3 42 3 KiB 4 0 ms 02 member 60 s ago copying 512 B
        b:1 - no 2 - - - - - dead - - - it is gone
        c:1 ready yes 3 0 0 B 0 -1.5 ms 0 member - - -
        Repairs and moves since these nodes started: 7 entries copied (1 KiB), 2 rows purged
        The ring has no identity yet: one is assigned when all its nodes are up
        """ + Unpadded(RingNotes.Verdict(Cluster)),
        Unpadded(ClusterTables.Status(Cluster)));

    [Fact]
    public void The_verdict_has_a_line_for_each_reason_and_no_warning_repeats_one()
    {
        var ring = Reports.RingOf(3);
        var full = ring.Report(copies: 3, []).With("b:1", report => report.Suffering("disk-full"));

        Assert.Equal("\nThe ring is healthy", RingNotes.Verdict(ring.Report()));
        Assert.StartsWith(
            "\nThe ring is degraded\n- b:1 has a full disk (the test says so). Delete keys or add space. "
            + "See 'A full disk' in docs/operate/troubleshoot.md\n  Since ",
            RingNotes.Verdict(full));
        Assert.Single(ClusterTables.Status(ring.Report("c:1")).Split('\n'), line => line.Contains("no majority"));
    }

    [Fact]
    public void Status_has_the_progress_of_a_transfer_in_one_cell() => Assert.Equal(
        "refilling, 25 %, 3 s left",
        MoveTables.Brief(new TransferReport("refilling", 1, 4, 1024, 4096) { TimeLeftMs = 2_500 }));

    [Fact]
    public void Ring_shows_how_the_partitions_are_shared_out() => Assert.Equal(
        """
        NODE  FIRST OF  HOLDS  SHARE
        a:1   2         3      75 %
        b:1   1         2      50 %
        c:1   1         3      75 %
        Ring 01, version 02: 4 partitions, 2 replicas each
        """,
        ClusterTables.Ring(Cluster));

    [Fact]
    public void Hints_shows_the_pending_hints_by_node_and_peer() => Assert.Equal(
        """
        NODE  STORED  DELIVERED  DROPPED  KEEPS  SIZE   OLDEST  FOR
        a:1   9       5          1        3      2 KiB  60 s    b:1
        a:1                               1      10 B   -       c:1
        b:1   -       -          -        -      -      -       it is gone
        c:1   0       0          0        0
        """,
        ClusterTables.Hints(Cluster));

    [Fact]
    public void Health_shows_how_the_nodes_see_each_other_or_one_of_them()
    {
        Assert.Equal(
            """
            NODE  SEES  STATE  SILENT  READ P50  READ P95  OPEN  REASON
            a:1   b:1   down   5 s     0.5 ms    1.3 ms    0     it is gone
            a:1   c:1   up     9 ms    1 ms      2 ms      3
            b:1   -     -      -       -         -         -     it is gone
            """ + RingNotes.Verdict(Cluster),
            ClusterTables.Health(Cluster, peer: null));
        Assert.DoesNotContain("9 ms", ClusterTables.Health(Cluster, "b:1"));
        Assert.Equal(
            "d:1 is not in the ring. Its nodes are: a:1, b:1, c:1",
            Assert.Throws<CommandFailedException>(() => ClusterTables.Health(Cluster, "d:1")).Message);
    }

    [Fact]
    public void Owners_of_a_key_come_in_their_order() => Assert.Equal(
        """
        REPLICA  NODE  ANSWERS
        1        a:1   yes
        2        b:1   no: it is gone
        3        c:1   yes
        Partition 7 of 0 to 255
        """,
        KeyTables.Owners(Key));

    [Fact]
    public void Replicas_of_a_key_are_shown_each_or_only_the_newest()
    {
        Assert.Equal(
            """
            NODE  HOLDS      NEWEST  VERSION  WRITTEN                   EXPIRES  SIZE  REASON
            a:1   value      no      1a       2023-11-14T22:13:20.000Z  -        5 B
            b:1   unknown    no      -        -                         -        -     it is gone
            c:1   tombstone  yes     1b       2023-11-14T22:13:20.001Z  -        -
            """,
            KeyTables.Replicas(Key));
        Assert.Equal(
            """
            NODE  HOLDS      NEWEST  VERSION  WRITTEN                   EXPIRES  SIZE  REASON
            c:1   tombstone  yes     1b       2023-11-14T22:13:20.001Z  -        -
            """,
            KeyTables.Newest(Key));
    }

    [Fact]
    public void Tags_are_shown_when_a_replica_holds_a_lifted_entry() => Assert.Equal(
        """
        NODE  HOLDS      NEWEST  VERSION  ETAG  WRITTEN                   EXPIRES  SIZE  REASON
        a:1   value      no      1a       1a    2023-11-14T22:13:20.000Z  -        5 B
        c:1   tombstone  yes     1b       19    2023-11-14T22:13:20.001Z  -        -
        """,
        KeyTables.Replicas(Key with { Replicas = [Key.Replicas[0], Key.Replicas[2] with { Tag = "19" }] }));

    private static string Unpadded(string table) =>
        string.Join(' ', table.Split(' ', StringSplitOptions.RemoveEmptyEntries));
}
