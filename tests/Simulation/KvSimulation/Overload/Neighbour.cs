using KvHistory;
using KvSimulation.Clients;

namespace KvSimulation.Overload;

/// <summary>A modest client of one node. It holds a lease, and sends small reads and writes without retries.</summary>
internal sealed class Neighbour(SimulationWorld world, OverloadPlan plan, FloodKeys keys, Connection node)
{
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

    private static ApiOperation PutOf(Key key) => new(OperationKind.Put, key.ToString()) { Value = new byte[100] };

    private Task<Attempt> SendAsync(ApiOperation operation) => node.SendAsync(Client, Api.Single(operation, Timeout));

    private async Task WriteAsync()
    {
        var attempt = await SendAsync(PutOf(keys.NextOf(Name)));
        Writes.Add(attempt);
        if (attempt.IsSuccess)
            _written.Add(attempt.Keys[0]);
    }

    private async Task ReadAsync(Key key, List<Attempt> record) =>
        record.Add(await SendAsync(new(OperationKind.Get, key.ToString())));

    /// <summary>A renewal needs a live value, so none succeeds once the lease has expired.</summary>
    private async Task HoldLeaseAsync(TimeSpan until)
    {
        var put = PutOf(keys.NextOf($"{Name}/lease")) with { TimeToLive = LeaseTime };
        Lease.Add(await SendAsync(put with { Condition = Precondition.Absent }));
        while (Lease[^1].Start < until + (Lease[^1].IsSuccess ? TimeSpan.Zero : LeaseTime))
        {
            await node.DelayAsync(RenewalInterval);
            Lease.Add(await SendAsync(put with { Kind = OperationKind.Expire }));
        }
    }
}
