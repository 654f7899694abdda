using Akka.Actor;
using KvHistory;

namespace KvSimulation.Running;

/// <summary>A client's connection to a watch in one node. It waits for one reply at a time.</summary>
internal abstract class WatchConnection(SimulationWorld world, Cluster cluster, Machine machine, WatchRequest request)
{
    /// <summary>So much later than the node's own deadline the client gives up.</summary>
    protected static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly IActorRef _front = machine.Node!.Front;

    private readonly TimeSpan _idleTimeout = machine.Node.System.Settings.Config.GetTimeSpan("kv.range.idle-timeout");

    private TimeSpan _repliedAt = world.Now;
    private WorldEvent? _patience;
    private bool _isDelivered;

    protected SimulationWorld World => world;

    protected Cluster Cluster => cluster;

    protected Machine Machine => machine;

    protected WatchRequest Request => request;

    protected SimulatedProcess Process { get; } = machine.Hardware.Process;

    protected TimeSpan Start { get; } = world.Now;

    protected Func<TimeSpan, ClockReadings> Clocks { get; } = cluster.Expiry.ObserveReads(machine);

    protected TimeSpan AskedAt { get; private set; }

    protected bool IsClosed { get; private set; }

    /// <summary>Names the client in objections.</summary>
    protected abstract object Client { get; }

    public void Begin()
    {
        Process.Died += () => world.After(cluster.Way(), () => End("node died"));
        Ask(_front, request, request.Timeout + ((request as WatchKey)?.Wait ?? TimeSpan.Zero));
    }

    public void Close()
    {
        IsClosed = true;
        cluster.Memory.End(request, reply: null);
        world.Cancel(_patience!);
        if (_isDelivered)
            world.After(cluster.Way(), () => _front.Tell(new CancelWatch(request), ActorRefs.NoSender), Process);
    }

    protected abstract void Take(ClientReply reply);

    /// <summary>The connection has failed, and must be closed.</summary>
    protected abstract void Fail(string reason);

    protected void ReadOn(WatchEvents events, TimeSpan pause) =>
        world.After(pause, () => Ask(events.Stream, NextEvents.Instance, machine.Watch.Heartbeat));

    protected void End(string reason)
    {
        if (!IsClosed)
            Fail(reason);
    }

    /// <summary>The earliest true time at which ring time can have been the one that an event names.</summary>
    protected TimeSpan TrueTimeOf(long? named)
    {
        var latest = Clocks(world.Now).Latest;
        if (named is { } at && at <= latest)
            return world.Now - TimeSpan.FromMilliseconds(latest - at + 1);
        cluster.Answers.Object($"{Client} was synced at '{named}', while ring time was at most {latest}");
        return TimeSpan.Zero;
    }

    private void Ask(IActorRef whom, object question, TimeSpan limit)
    {
        if (IsClosed)
            return;
        AskedAt = world.Now;
        _patience = world.After(limit + Grace, GiveUp);
        world.After(cluster.Way(), () => Deliver(whom, question), Process);
    }

    /// <summary>Not through <see cref="Machine.Ask"/>: a node that stops does not wait for its watches.</summary>
    private void Deliver(IActorRef whom, object question)
    {
        if (IsClosed)
            return;
        _isDelivered = true;
        whom.Ask<ClientReply>(question, Timeout.InfiniteTimeSpan).ContinueWith(
            reply => Return(reply.Result),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously | TaskContinuationOptions.OnlyOnRanToCompletion,
            TaskScheduler.Default);
    }

    /// <summary>The 304 of a node that stops says nothing of the key.</summary>
    private void Return(ClientReply reply) => world.After(
        cluster.Way(), reply is Unchanged && machine.IsEnding ? () => End("node stops") : () => Receive(reply));

    private void Receive(ClientReply reply)
    {
        if (IsClosed)
            return;
        world.Cancel(_patience!);
        _repliedAt = world.Now;
        Take(reply);
    }

    /// <summary>A node drops the stream of an idle client, and after a pause may take any client for idle.</summary>
    private void GiveUp()
    {
        var isLost = cluster.Answers.HasFailedSince(machine, "front", AskedAt)
            || cluster.Answers.HasFailedSince(machine, "watches", Start)
            || AskedAt - _repliedAt + Grace >= _idleTimeout;
        if (Process is { IsDead: false, IsStopped: false } && Process.GoesOnSince < Start && !machine.IsEnding
            && !isLost)
            cluster.Answers.Object($"n{machine.Number} has not answered {Client} from {AskedAt} to {world.Now}");
        End("silence");
    }
}
