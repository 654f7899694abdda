using KvMessages.Peer;
using KvNode.History;
using KvNode.Peers;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.History;

/// <summary>The node a:1 has ended its run 100 with event 12, and is in its run 200. All incarnations are 5.</summary>
public sealed class RollbackDetectorTests
{
    private const string Journal = "journal-t-1";

    private readonly JournalProgress _journal = new("t", _ => { });
    private readonly List<string> _accusations = [];
    private readonly RollbackDetector _detector;
    private RingState _ring = RingState.Of("a:1", "b:1", "c:1").WithEach(node => node.Renew(5));

    public RollbackDetectorTests()
    {
        var history = FolderHistory.None.Begin(100, default, true).Begin(200, new JournalPosition(1, 12), true);
        _detector = new RollbackDetector(history, _journal, () => _ring, self: 0, _accusations.Add);
    }

    [Fact]
    public void A_peer_hears_of_a_run_only_once_it_is_saved_and_that_peer_has_said_what_it_remembers()
    {
        _journal.Committed(Journal, 13, isSynced: true);
        _detector.Hear("b:1", own: null, seen: null);
        Assert.Null(_detector.OwnFor("b:1"));

        _detector.OnRunSaved();

        Assert.Equal(new FolderProgress(5, 200, 1, 13), _detector.OwnFor("b:1"));
        Assert.Null(_detector.OwnFor("c:1"));
    }

    [Fact]
    public void What_the_past_includes_or_what_another_folder_did_raises_no_alarm()
    {
        _journal.Committed(Journal, 30, isSynced: true);

        _detector.Hear("b:1", null, new FolderProgress(5, 100, 1, 12));
        _detector.Hear("b:1", null, new FolderProgress(5, 200, 1, 30));
        _detector.Hear("c:1", null, new FolderProgress(4, 150, 1, 99));

        Assert.Empty(_accusations);
        Assert.False(_detector.HasUndeclaredLossIn(_ring));
    }

    [Fact]
    public void A_copy_that_has_caught_up_is_noticed_and_says_nothing_until_its_loss_is_in_the_ring()
    {
        _detector.OnRunSaved();
        _journal.Committed(Journal, 1000, isSynced: true);

        _detector.Hear("b:1", null, new FolderProgress(5, 100, 1, 13));
        _detector.Hear("c:1", null, new FolderProgress(5, 100, 1, 14));

        Assert.Contains("b:1 has seen it reach event 13", Assert.Single(_accusations));
        Assert.True(_detector.HasUndeclaredLossIn(_ring));
        Assert.Null(_detector.OwnFor("b:1"));
        _ring = _ring.With(_ring.Nodes[0].Renew(6));
        Assert.False(_detector.HasUndeclaredLossIn(_ring));
        Assert.Equal(6, _detector.OwnFor("b:1")!.Incarnation);
    }

    [Fact]
    public void Of_a_peer_the_latest_progress_in_the_incarnation_of_the_ring_is_kept()
    {
        var latest = new FolderProgress(5, 300, 1, 8);

        _detector.Hear("b:1", new FolderProgress(5, 100, 1, 50), null);
        _detector.Hear("b:1", latest, null);
        _detector.Hear("b:1", latest with { Event = 7 }, null);
        _detector.Hear("b:1", latest with { Incarnation = 9, Event = 90 }, null);
        _detector.Hear("b:1", own: null, null);
        _detector.Hear("stranger:1", latest, null);

        Assert.Equal(latest, _detector.SeenOf("b:1"));
        Assert.Equal(["b:1"], _detector.History.Peers.Keys);
    }

    [Fact]
    public void A_later_report_of_the_same_run_replaces_the_first()
    {
        _detector.Hear("b:1", new FolderProgress(5, 300, 1, 8), null);
        _detector.Hear("b:1", new FolderProgress(5, 300, 1, 9), null);

        Assert.Equal(9, _detector.SeenOf("b:1")?.Event);
    }

    [Fact]
    public void A_member_is_served_only_after_it_was_heard_and_admitted()
    {
        var (ring, health) = (HashRing.Of(_ring), NodeSettings.Read(ConfigLayers.Reference).Replication.Health);
        var peers = new PeerTable(
            ring, ring.Members[0], member => new Peer(member, health, TimeProvider.System, _ => ActorRefs.Nobody));
        var askers = new HeardAskers(peers, _detector);

        _detector.Hear("b:1", null, null);
        _detector.Hear("unadmitted:1", null, null);
        foreach (var node in (string[])["b:1", "c:1", "stranger:1"])
            peers.Gate.TryAdmit(node, PeerProtocol.Current);

        Assert.True(askers.MustWait(new Address("akka.tcp", "kv", "unadmitted", 1)));
        Assert.False(askers.MustWait(new Address("akka.tcp", "kv", "b", 1)));
        Assert.True(askers.MustWait(new Address("akka.tcp", "kv", "c", 1)));
        Assert.False(askers.MustWait(new Address("akka.tcp", "kv", "stranger", 1)));
    }
}
