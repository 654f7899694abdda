using System.Runtime.CompilerServices;
using KvNode.Peers;

namespace KvNode.Tests.Peers;

public sealed class FencedAskerTests : ActorTest
{
    [Fact]
    public void It_passes_one_answer_on_and_then_lets_the_request_be_collected()
    {
        var (fence, request) = Fence();
        var answer = new Journaled(new Version(1));

        fence.Tell(answer, ActorRefs.NoSender);
        fence.Tell(new ReplicaFailed("a second answer"), ActorRefs.NoSender);
        TestActor.Tell("the end");
        GC.Collect();

        ExpectMsg(answer);
        ExpectMsg("the end");
        Assert.False(request.IsAlive);
        GC.KeepAlive(fence);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private (IActorRef Fence, WeakReference Request) Fence()
    {
        var peers = new Stage(this).Peers;
        var request = new Request(TestActor);
        return (new FencedAsker(request, peers, peers.Ring), new WeakReference(request));
    }

    private sealed class Request(IActorRef listener) : MinimalActorRef
    {
        public override ActorPath Path => listener.Path;

        public override IActorRefProvider Provider => ((IInternalActorRef)listener).Provider;

        protected override void TellInternal(object message, IActorRef? sender) => listener.Tell(message, sender);
    }
}
