using KvMessages;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Peers;

public sealed class QuorumWaitsTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly HashRing Five = HashRing.Of("a:1", "b:1", "c:1", "d:1", "e:1");
    private static readonly Key TheKey = Key.Of("k");

    private readonly FakeTimeProvider _time = new();
    private readonly PeerTable _peers;

    public QuorumWaitsTests() => _peers =
        new PeerTable(Five, Five.Members[0], member => new Peer(member, Stage.Health, _time, _ => ActorRefs.Nobody));

    [Fact]
    public void A_quorum_waits_for_the_slowest_replica_that_it_needs()
    {
        Open(position: 0);
        Open(position: 4);

        Assert.Equal((0, 2), (SecondsOf(TheKey, ack: 2), SecondsOf(TheKey, ack: 3)));
        Assert.Equal(1, SecondsOf(key: null, ack: 2));
        Assert.Equal(0, SecondsOf(TheKey, ack: 3, isWrite: false));

        PeerAt(1).Lost("down");
        Assert.Equal(2, SecondsOf(TheKey, ack: 2));
    }

    [Fact]
    public void A_local_request_waits_only_for_this_node()
    {
        var waits = new QuorumWaits(_peers, _time);
        _peers[Five.Members[1]].Lost("down");

        Assert.True(_peers.Self.TryBegin(new PendingRequest(ActorRefs.Nobody), out _));
        _time.Advance(Second);

        Assert.Equal(Second, waits.Of(key: null, quorum: null, isWrite: true));
    }

    [Fact]
    public void Only_an_answer_shortens_the_wait_and_a_poll_never_counts()
    {
        Open(position: 1, isPoll: true);
        var (first, second) = (Open(position: 0), Open(position: 0));
        PeerAt(0).GivenUp(first);
        PeerAt(0).GivenUp(second);
        Assert.Equal(2, SecondsOf(TheKey, ack: 3));

        PeerAt(0).Answered(Open(position: 0), wasRead: false);

        Assert.Equal(1, SecondsOf(TheKey, ack: 3));
    }

    [Fact]
    public void A_write_that_a_commit_has_overtaken_does_not_make_its_peer_slow()
    {
        var held = Open(position: 0);
        PeerAt(0).Answered(Open(position: 0), wasRead: false, isCommit: false);
        Assert.Equal(2, SecondsOf(TheKey, ack: 3));

        PeerAt(0).Answered(Open(position: 0), wasRead: false, isCommit: true);
        Assert.Equal(1, SecondsOf(TheKey, ack: 3));

        PeerAt(0).GivenUp(held);
        Assert.Equal(1, SecondsOf(TheKey, ack: 3));
    }

    private Peer PeerAt(int position) => _peers[Five.PreferenceList(TheKey.Partition)[position]];

    private double SecondsOf(Key? key, int ack, bool isWrite = true) =>
        new QuorumWaits(_peers, _time).Of(key, new Quorum(ack, 3), isWrite).TotalSeconds;

    /// <summary>Opens a write, and lets a second pass.</summary>
    private PendingRequest Open(int position, bool isPoll = false)
    {
        var request = new PendingRequest(ActorRefs.Nobody) { IsPoll = isPoll };
        Assert.True(PeerAt(position).TryBegin(request, out _));
        _time.Advance(Second);
        return request;
    }
}
