using Akka.Actor;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>Asks members for their ring, again and again, until one answers or the time is up.</summary>
internal sealed class RingInquiry(
    NodeContext node, string[] members, TimeSpan interval, TimeSpan limit, TaskCompletionSource<RingNews?> answer)
    : UntypedActor, IWithTimers
{
    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        // No ring has the version 0, so whoever gets this answers with its own.
        var question = new RingDigest(node.Remoting.Address, 0) { Level = (int)RingHeader.Supported };
        Timers.StartPeriodicTimer("ask", question, TimeSpan.Zero, interval);
        Timers.StartSingleTimer("end", new TimeUp(), limit);
    }

    protected override void OnReceive(object message)
    {
        if (message is RingDigest question)
        {
            foreach (var member in members)
                node.Remoting.Resolve(member, RingKeeper.Name).Tell(question, Self);
            return;
        }

        answer.TrySetResult(message as RingNews);
        Context.Stop(Self);
    }

    private sealed record TimeUp : INoSerializationVerificationNeeded;
}
