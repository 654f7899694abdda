using Akka.TestKit;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Tests.Restore;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>The gossiper of <c>a:1</c> in a ring of three; the test plays the others.</summary>
public abstract class GossiperTest : ActorTest
{
    private protected static readonly RingState First = RingState.Of("a:1", "b:1", "c:1");
    private protected static readonly RingState Initial = First.With(First.Nodes[0].Renew(100));

    protected GossiperTest()
        : base(TestConfig.Local)
    {
        (B, C, Joiner) = (CreateTestProbe(), CreateTestProbe(), CreateTestProbe());
        var ring = HashRing.Of(Initial);
        Node = TestNode.In(Sys, new FakeRemoting(peer => peer switch
        {
            "b:1" => B.Ref,
            "d:1" => Joiner.Ref,
            _ => C.Ref,
        }));
        Peers = new PeerTable(ring, ring.Find("a:1")!, member => new Peer(
            member, Stage.Health, TimeProvider.System, _ => ActorRefs.Nobody));
    }

    private protected MemoryRing Store { get; } = new();

    private protected PeerTable Peers { get; }

    private protected NodeContext Node { get; }

    private protected TestProbe B { get; }

    private protected TestProbe C { get; }

    /// <summary>The gossiper of <c>d:1</c>, which is no member at first.</summary>
    private protected TestProbe Joiner { get; }

    private protected IActorRef Start(params string[] assignments)
    {
        var settings = NodeSettings.Read(ConfigLayers.Load([], assignments));
        return new RingStartup(Store, Restores.None, Initial, "a:1").Start(
            Node, settings.RingKeeping, ["a:1", "b:1", "c:1"], Peers,
            new RingGrace(own: null),
            new RequestDefaults(RingCopies.All, settings.Replication.AskAgainAfter), settings.Storage.NewBackoff());
    }
}
