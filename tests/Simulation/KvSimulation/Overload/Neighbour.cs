namespace KvSimulation.Overload;

/// <summary>A modest client of one node. It holds a lease, and sends small reads and writes without retries.</summary>
internal sealed class Neighbour(SimulationWorld world, OverloadPlan plan, FloodKeys keys, Connection node)
{
    private static readonly Quorum Majority = Quorum.Majority(OverloadPlan.Copies);
    private static readonly TimeSpan Timeout = OverloadPlan.DefaultTimeout;
    private static readonly TimeSpan RequestInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromMilliseconds(500);

    private readonly SimulationRandom _chance = world.Random($"neighbour {node.Machine.Number}");
    private readonly List<Key> _written = [];

    public string Name { get; } = $"neighbour-n{node.Machine.Number}";

    public List<Attempt> Reads { get; } = [];

    /// <summary>Its reads of absent keys, which wait at the replicas behind a flood of reads.</summary>
    public List<Attempt> Lookups { get; } = [];

    public List<Attempt> Writes { get; } = [];

    /// <summary>The acquisition, and then the renewals. The last of them begins after the flood.</summary>
    public List<Attempt> Lease { get; } = [];

    /// <summary>Shorter than the flood, and longer than a stall.</summary>
    private TimeSpan LeaseTime =>
        TimeSpan.FromSeconds(5) + (plan.HasStall ? plan.Stall + OverloadPlan.Recovery : TimeSpan.Zero);

    /// <summary>Even the flood's own client must be served where it needs none of the flooded replicas.</summary>
    private string Client => plan.Kind == FloodKind.FewKeys && node.Machine.Number == 0 ? Flood.Client : Name;

    public Task Begin(TimeSpan until) => node.Begin(async () =>
    {
        List<Task> requests = [HoldLeaseAsync(until)];
        while (world.Now < until)
        {
            requests.Add(WriteAsync());
            if (_written.Count > 0)
                requests.Add(ReadAsync(_written[_chance.Next(_written.Count)], Reads));
            if (plan.Kind == FloodKind.Reads)
                requests.Add(ReadAsync(keys.NextAbsent(), Lookups));
            await node.DelayAsync(RequestInterval);
        }

        await Task.WhenAll(requests);
    });

    private static PutEntity PutOf(Key key) => new(key, Majority, Timeout, new byte[100], ExpiresAt: null);

    private async Task WriteAsync()
    {
        var attempt = await node.SendAsync(Client, PutOf(keys.NextOf(Name)));
        Writes.Add(attempt);
        if (attempt.IsSuccess)
            _written.Add(attempt.Request.Key);
    }

    private async Task ReadAsync(Key key, List<Attempt> record) =>
        record.Add(await node.SendAsync(Client, new GetEntity(key, Majority, Timeout)));

    /// <summary>A renewal needs a live value, so none succeeds once the lease has expired.</summary>
    private async Task HoldLeaseAsync(TimeSpan until)
    {
        var (key, life) = (keys.NextOf($"{Name}/lease"), (long)LeaseTime.TotalMilliseconds);
        Lease.Add(await node.SendAsync(Client, PutOf(key) with { Condition = Condition.Absent, TimeToLive = life }));
        while (Lease[^1].Start < until + (Lease[^1].IsSuccess ? TimeSpan.Zero : LeaseTime))
        {
            await node.DelayAsync(RenewalInterval);
            Lease.Add(await node.SendAsync(Client, new ExpireEntity(key, Majority, Timeout) { TimeToLive = life }));
        }
    }
}
