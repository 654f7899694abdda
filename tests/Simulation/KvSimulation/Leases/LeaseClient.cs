using KvHistory;
using KvSimulation.Clients;
using KvSimulation.Listening;

namespace KvSimulation.Leases;

/// <summary>Sends calls, any number at once, and records them with the bounds of their times.</summary>
internal sealed class LeaseClient(
    SimulationWorld world, Cluster cluster, History history, LeasePlan plan, RingTimeBounds bounds)
{
    private static readonly TimeSpan Patience = LeaseCall.Timeout + TimeSpan.FromSeconds(1);

    private readonly TimeSpan _began = world.Now;
    private readonly Quorum _quorum = Quorum.Majority(Math.Min(3, cluster.Machines.Count));

    /// <summary>The last <c>Kv-Time</c>, minus the client's monotonic clock at its arrival.</summary>
    private DateTimeOffset _told = cluster.Machines[0].Listener.Time - world.Now;
    private int _open;

    public HolderCheck Holders { get; } = new(plan, bounds);

    public bool IsIdle => _open == 0;

    /// <summary>Ring time as the client estimates it.</summary>
    public DateTimeOffset RingTime => _told + world.Now;

    public void Send(LeaseCall call, Action<Operation>? done = null)
    {
        var (start, machine) = (world.Now, cluster.Machines[call.Node]);
        _open++;
        var open = new OpenCall(world, call.Node, answer =>
        {
            _open--;
            var operation = Record(call, start, answer);
            history.Add(operation);
            Holders.Observe(call, operation, answer, start - _began, world.Now - _began);
            done?.Invoke(operation);
        });
        open.GiveUpAfter(Patience);
        // A paused node gets the request when it goes on, even if the client has left.
        world.After(cluster.Way(), () => Deliver(call, machine.Listener, open), machine.Hardware.Process);
    }

    private void Deliver(LeaseCall call, Listener listener, OpenCall open)
    {
        var batch = call.IsBatch ? listener.Routes.ReadBatch(Listener.AnyClient, call.ToRequest()) : null;
        var request = batch?.Requests[0] ?? listener.Routes.Read(call.ToRequest());
        var asked = batch is null ? listener.AskAsync(request) : listener.AskBatch(batch)[0];
        asked.ContinueWith(
            reply => Return(reply, call.IsBatch ? listener.Time : null),
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);

        void Return(Task<ClientReply> reply, DateTimeOffset? time) => world.After(cluster.Way(), () =>
        {
            cluster.Memory.End(request, reply.Result);
            _told = time - world.Now ?? _told;
            open.Answer(call.AnswerOf(reply.Result));
        });
    }

    private Operation Record(LeaseCall call, TimeSpan start, Answer answer)
    {
        var (from, until) = (start - _began, world.Now - _began);
        var (clocks, earliest) = (bounds.Readings(call, from, until), bounds.EarliestStart(call, from, until));
        // A write with an unknown outcome may be stamped at any later time.
        var expiry = call.TimeToLive is { } life
            ? new NewExpiry(
                earliest + (long)life.TotalMilliseconds,
                answer.Outcome == Outcome.Unknown ? long.MaxValue : clocks.Latest - earliest)
            : null;
        var isPut = call.Kind == OperationKind.Put;
        return new Operation
        {
            Client = 0,
            Node = call.Node,
            Kind = call.Kind,
            Key = call.Key,
            Value = isPut ? call.Value : answer.Value,
            Condition = call.Condition,
            NotAfter = bounds.Binds(call, from) ? call.NotAfter : null,
            NewExpiry = isPut ? null : expiry,
            Ack = _quorum.Ack,
            From = _quorum.From,
            Outcome = answer.Outcome!.Value,
            Start = start.Ticks,
            End = world.Ticks,
            Version = answer.Version,
            Status = answer.Status,
            ExpiresAt = isPut ? expiry?.At : answer.ExpiresAt,
            ExpirySlack = isPut ? expiry?.Slack ?? 0 : 0,
            Clocks = clocks,
        };
    }
}
