using KvHistory;
using KvSimulation.Clients;

namespace KvSimulation.Overload;

/// <summary>The client that asks too much. Each operation of a batch is an attempt of its own.</summary>
internal sealed class Flood(SimulationWorld world, OverloadPlan plan, FloodKeys keys, IReadOnlyList<Connection> nodes)
{
    public const string Client = "flood";

    private static readonly TimeSpan MeasuringTime = TimeSpan.FromSeconds(2);

    /// <summary>It ignores <c>Retry-After</c>.</summary>
    private static readonly TimeSpan LongestBackOff = TimeSpan.FromMilliseconds(200);

    private readonly SimulationRandom _chance = world.Random("flood");
    private readonly byte[] _value = new byte[plan.ValueSize];
    private readonly List<Task> _requests = [];

    public List<Attempt> Attempts { get; } = [];

    /// <summary>Completes when the requests so far have had their last answer.</summary>
    public Task Answered => Task.WhenAll(_requests);

    /// <summary>
    /// Finds the requests a second without overload, by Little's law. The callers bypass admission, so that one which
    /// admits too little cannot lower the rate that it is held to.
    /// </summary>
    public double MeasureCapacity()
    {
        var (end, attempts) = (world.Now + MeasuringTime, new List<Attempt>());
        var callers = Enumerable.Range(0, plan.Callers).Select(_ => DrawConnection())
            .Select(node => node.Begin(() => CallAsync(node)));
        world.Await(Task.WhenAll(callers), OverloadRun.Patience);
        return attempts.Find(attempt => !attempt.IsSuccess) is { } failed
            ? throw new SimulationException($"a request has failed without overload: {failed}")
            : plan.Callers / attempts.Average(attempt => (attempt.End - attempt.Start).TotalSeconds);

        async Task CallAsync(Connection node)
        {
            // They all begin at once, so the first answers may be late.
            while (world.Now < end)
                attempts.Add(await node.SendAsync(client: null, NextRequest(2 * plan.Timeout)));
        }
    }

    /// <summary>Begins so many operations a second, whether or not the earlier ones are answered.</summary>
    public void Offer(double rate, TimeSpan until)
    {
        if (world.Now >= until)
            return;
        var node = DrawConnection();
        _requests.Add(node.Begin(() => TryAsync(node, until)));
        var pause = TimeSpan.FromSeconds(plan.Operations * (0.5 + _chance.NextDouble()) / rate);
        world.After(pause, () => Offer(rate, until));
    }

    private async Task TryAsync(Connection node, TimeSpan until)
    {
        var left = plan.Operations;
        for (var tried = 1; world.Now < until; tried++)
        {
            var attempts = plan.Kind == FloodKind.Batches
                ? await node.SendBatchAsync(Client, Api.Batch(NextOperations(left), plan.Timeout, notAfter: null))
                : [await node.SendAsync(Client, NextRequest(plan.Timeout))];
            Attempts.AddRange(attempts.Select(attempt => attempt with { IsRetry = tried > 1 }));
            left = attempts.Count(attempt => !attempt.IsSuccess);
            if (left == 0 || tried == plan.Tries)
                return;
            await node.DelayAsync(_chance.Between(TimeSpan.Zero, LongestBackOff));
        }
    }

    private Connection DrawConnection() => nodes[plan.UsesAllNodes ? _chance.Next(nodes.Count) : 0];

    private ApiRequest NextRequest(TimeSpan timeout) => plan.Kind == FloodKind.Transactions
        ? Api.Transaction(NextOperations(2), timeout)
        : Api.Single(NextOperations(1).Single(), timeout);

    private IEnumerable<ApiOperation> NextOperations(int count) => Enumerable.Range(0, count).Select(_ =>
        new ApiOperation(plan.Kind == FloodKind.Reads ? OperationKind.Get : OperationKind.Put, $"{keys.NextOfFlood()}")
        {
            Value = _value,
            Condition = plan.Kind == FloodKind.Conditional ? Precondition.Absent : null,
        });
}
