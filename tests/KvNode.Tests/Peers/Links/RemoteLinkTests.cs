using System.Runtime.InteropServices;
using Akka.Configuration;
using KvMessages;
using KvNode.Peers.Links;
using KvNode.Remoting;
using KvNode.Remoting.Tls;
using KvTesting.Processes;

namespace KvNode.Tests.Peers.Links;

/// <summary>Links between actor systems, over Akka.Remote and real sockets.</summary>
public sealed class RemoteLinkTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);
    private static readonly Entry Large = Entry.Put(
        Key.Of("key"), Version.Of(1, 0, 0), Enumerable.Range(0, 100_000).Select(i => (byte)(i / 7)).ToArray());

    private readonly int _nearPort = FreePorts.Next();
    private readonly int _farPort = FreePorts.Next();

    [Fact]
    public async Task Frames_resume_after_the_connections_were_closed()
    {
        await using var near = new Node(_nearPort, _farPort);
        await using var far = new Node(_farPort, _nearPort);
        await Echo(near, inFrame: true);

        near.Remoting.Disconnect($"127.0.0.1:{_farPort}");

        await Echo(near, inFrame: true);
        await Echo(far, inFrame: true);
    }

    [Fact]
    public async Task A_peer_that_restarts_without_frames_gets_whole_values_and_later_frames_again()
    {
        await using var near = new Node(_nearPort, _farPort);
        foreach (var hasFrames in new[] { true, false, true })
        {
            await using var far = new Node(_farPort, _nearPort, hasFrames);
            await Echo(near, hasFrames);
            await Echo(far, hasFrames);
            Assert.False(far.HasSeenOtherEntry);

            // These are under way when the peer stops.
            for (var i = 0; i < 20; i++)
                near.Link.Tell(new WriteReplica(Large), ActorRefs.Nobody);
        }
    }

    /// <summary>Repeats a write until its value has returned in the expected way, since dials take time.</summary>
    private static Task Echo(Node from, bool inFrame) => Eventually.Holds(
        async () =>
        {
            var reply = from.Link.Ask(new WriteReplica(Large), Patience);
            await ((Task)reply).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            if (!reply.IsCompletedSuccessfully || await reply is not Held { Entry: { } entry })
                return false;
            Assert.Equal(Large, entry);
            return HasOwnArray(entry) == inFrame;
        },
        "a large value returns");

    /// <summary>A value from a parcel is a part of its message's bytes.</summary>
    private static bool HasOwnArray(Entry entry) =>
        MemoryMarshal.TryGetArray(entry.Value, out var part) && part.Offset == 0;

    /// <summary>One end of a link, whose replica answers a write with its entry.</summary>
    private sealed class Node : IAsyncDisposable
    {
        private const string AkkasTransport = "Akka.Remote.Transport.DotNetty.TcpTransport, Akka.Remote";

        private readonly ActorSystem _system;
        private volatile bool _hasSeenOtherEntry;

        /// <param name="hasFrames">False: the transport knows only Akka's frames.</param>
        public Node(int port, int peerPort, bool hasFrames = true)
        {
            var config = ConfigurationFactory.ParseString($$"""
                akka { loglevel = OFF, stdout-loglevel = OFF, loggers = [], actor.provider = remote }
                akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = {{port}}, maximum-frame-size = 1MiB }
                {{TlsKeys.TransportClass}} = "{{(hasFrames ? "" : AkkasTransport)}}"
                """);
            _system = ActorSystem.Create(
                "kv", RemotingStartup.SetupOf(config.WithFallback(ConfigLayers.Reference), tls: null));
            Remoting = new AkkaRemoting(_system, "127.0.0.1");
            var replica = _system.ActorOf(Props.Create(() => new Replica(this)));
            var (session, memory) = (new LinkSession(long.MaxValue), new MemoryBudget(long.MaxValue));
            var peer = $"127.0.0.1:{peerPort}";
            Link = _system.ActorOf(Props.Create(
                () => new PeerLink(Remoting, peer, session, new OneByOne(replica), memory, new NoParcelClock())));
            var linkTo = (string node) => node == peer ? Link : ActorRefs.Nobody;
            Remoting.DeliverFramesTo(_system.ActorOf(Props.Create(() => new ParcelRouter(linkTo)), ParcelRouter.Name));
        }

        public AkkaRemoting Remoting { get; }

        public IActorRef Link { get; }

        public bool HasSeenOtherEntry => _hasSeenOtherEntry;

        public async ValueTask DisposeAsync() => await _system.Terminate();

        private sealed class Replica(Node node) : UntypedActor
        {
            protected override void OnReceive(object message)
            {
                var entry = ((WriteReplica)message).Entry;
                node._hasSeenOtherEntry |= !entry.Equals(Large);
                Sender.Tell(new Held(entry));
            }
        }
    }
}
