namespace KvSimulation.Overload;

/// <summary>A modest client of one node. It holds a lease, and sends small reads and writes without retries.</summary>
internal sealed class Neighbour(SimulationWorld world, OverloadPlan plan, Listener listener)
{
    private static readonly Quorum Majority = Quorum.Majority(OverloadPlan.Copies);
    private static readonly TimeSpan Timeout = OverloadPlan.DefaultTimeout;
    private static readonly TimeSpan RequestInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromMilliseconds(500);

    private readonly SimulationRandom _chance = world.Random($"neighbour {listener.Machine.Number}");
    private readonly List<Key> _written = [];
    private int _keys;

    public string Name { get; } = $"neighbour-n{listener.Machine.Number}";

    public List<Attempt> Reads { get; } = [];

    public List<Attempt> Writes { get; } = [];

    /// <summary>The acquisition, and then the renewals. The last of them begins after the flood.</summary>
    public List<Attempt> Lease { get; } = [];

    /// <summary>Shorter than the flood, and longer than a stall.</summary>
    private TimeSpan LeaseTime =>
        TimeSpan.FromSeconds(5) + (plan.HasStall ? plan.Stall + OverloadPlan.Recovery : TimeSpan.Zero);

    public Task Begin(TimeSpan until) => listener.Begin(async () =>
    {
        List<Task> requests = [HoldLeaseAsync(until)];
        while (world.Now < until)
        {
            requests.Add(WriteAsync());
            if (_written.Count > 0)
                requests.Add(ReadAsync(_written[_chance.Next(_written.Count)]));
            await listener.DelayAsync(RequestInterval);
        }

        await Task.WhenAll(requests);
    });

    private static PutEntity PutOf(Key key) => new(key, Majority, Timeout, new byte[100], ExpiresAt: null);

    private async Task WriteAsync()
    {
        var attempt = await listener.SendAsync(Name, PutOf(Key.Of($"{Name}/{_keys++}")));
        Writes.Add(attempt);
        if (attempt.IsSuccess)
            _written.Add(attempt.Request.Key);
    }

    private async Task ReadAsync(Key key) =>
        Reads.Add(await listener.SendAsync(Name, new GetEntity(key, Majority, Timeout)));

    /// <summary>A renewal needs a live value, so none succeeds once the lease has expired.</summary>
    private async Task HoldLeaseAsync(TimeSpan until)
    {
        var (key, life) = (Key.Of($"{Name}/lease"), (long)LeaseTime.TotalMilliseconds);
        Lease.Add(await listener.SendAsync(Name, PutOf(key) with { Condition = Condition.Absent, TimeToLive = life }));
        while (Lease[^1].Start < until + (Lease[^1].IsSuccess ? TimeSpan.Zero : LeaseTime))
        {
            await listener.DelayAsync(RenewalInterval);
            Lease.Add(await listener.SendAsync(Name, new ExpireEntity(key, Majority, Timeout) { TimeToLive = life }));
        }
    }
}
