using KvMessages.Admin;
using KvMessages.Sampling;
using KvNode.Lifecycle;
using KvNode.Requests;

namespace KvNode.Admin.Top;

/// <summary>
/// Takes one sample of this node's load, and answers with a report that holds it. Only its own timer ends it, so it
/// needs no word from an asker that may have died.
/// </summary>
internal sealed class LoadSampler(NodeContext node, TimeSpan duration, IActorRef asker, Func<NodeReport> describe)
    : UntypedActor, IWithTimers
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(LoadSample.MaxSeconds);

    private LoadTap.Sample? _sample;

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>For each of the three rankings. The whole answer must fit into a frame.</summary>
    private int Room => Math.Clamp(node.Remoting.MaxFrame / 8, 16 * 1024, 128 * 1024);

    protected override void PreStart()
    {
        var limited = duration < Longest ? duration : Longest;
        _sample = node.Load.Open(limited, node.Time);
        if (_sample is null)
            Answer(LoadSample.Declined);
        else
            Timers.StartSingleTimer(nameof(Deadline), Deadline.Passed, limited);
    }

    protected override void OnReceive(object message)
    {
        if (message is not Deadline || _sample is null)
        {
            Unhandled(message);
            return;
        }

        var load = node.Load.Close(_sample);
        _sample = null;
        Answer(load with
        {
            Keys = load.Keys.Within(Room),
            Clients = load.Clients.Within(Room),
            Watches = load.Watches.Within(Room),
        });
    }

    protected override void PostStop()
    {
        if (_sample is not null)
            node.Load.Close(_sample);
    }

    private void Answer(LoadSample load)
    {
        asker.Tell(describe() with { Load = load }, Self);
        Context.Stop(Self);
    }
}
