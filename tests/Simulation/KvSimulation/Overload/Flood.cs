namespace KvSimulation.Overload;

/// <summary>The client that writes too much. Each attempt has new keys, so the data tells which were applied.</summary>
internal sealed class Flood(SimulationWorld world, OverloadPlan plan, IReadOnlyList<Listener> listeners)
{
    private static readonly Quorum Majority = Quorum.Majority(OverloadPlan.Copies);
    private static readonly TimeSpan MeasuringTime = TimeSpan.FromSeconds(2);

    /// <summary>It ignores <c>Retry-After</c>.</summary>
    private static readonly TimeSpan LongestBackOff = TimeSpan.FromMilliseconds(200);

    private readonly SimulationRandom _chance = world.Random("flood");
    private readonly byte[] _value = new byte[plan.ValueSize];
    private readonly List<Task> _requests = [];
    private int _keys;

    public List<Attempt> Attempts { get; } = [];

    /// <summary>Completes when the requests so far have had their last answer.</summary>
    public Task Answered => Task.WhenAll(_requests);

    /// <summary>
    /// Finds the writes a second without overload, by Little's law. The callers bypass admission, so that one which
    /// admits too little cannot lower the rate that it is held to.
    /// </summary>
    public double MeasureCapacity()
    {
        var (end, attempts) = (world.Now + MeasuringTime, new List<Attempt>());
        var callers = Enumerable.Range(0, plan.Callers).Select(_ => DrawListener())
            .Select(listener => listener.Begin(() => CallAsync(listener)));
        world.Await(Task.WhenAll(callers), OverloadRun.Patience);
        return attempts.Find(attempt => !attempt.IsSuccess) is { } failed
            ? throw new SimulationException($"a write has failed without overload: {failed}")
            : plan.Callers / attempts.Average(attempt => (attempt.End - attempt.Start).TotalSeconds);

        async Task CallAsync(Listener listener)
        {
            // They all begin at once, so the first answers may be late.
            while (world.Now < end)
                attempts.Add(await listener.SendAsync(client: null, NextRequest() with { Timeout = 2 * plan.Timeout }));
        }
    }

    /// <summary>Begins so many requests a second, whether or not the earlier ones are answered.</summary>
    public void Offer(double rate, TimeSpan until)
    {
        if (world.Now >= until)
            return;
        var listener = DrawListener();
        _requests.Add(listener.Begin(() => WriteAsync(listener, until)));
        world.After(TimeSpan.FromSeconds((0.5 + _chance.NextDouble()) / rate), () => Offer(rate, until));
    }

    private async Task WriteAsync(Listener listener, TimeSpan until)
    {
        for (var tried = 1; world.Now < until; tried++)
        {
            var attempt = await listener.SendAsync("flood", NextRequest());
            Attempts.Add(attempt with { IsRetry = tried > 1 });
            if (attempt.IsSuccess || tried == plan.Tries)
                return;
            await listener.DelayAsync(_chance.Between(TimeSpan.Zero, LongestBackOff));
        }
    }

    private Listener DrawListener() => listeners[plan.UsesAllNodes ? _chance.Next(listeners.Count) : 0];

    private ClientRequest NextRequest() => plan.Kind == FloodKind.Transactions
        ? new TransactionRequest([NextPut(), NextPut()], Majority, plan.Timeout)
        : new PutEntity(NextKey(), Majority, plan.Timeout, _value, ExpiresAt: null)
        {
            Condition = plan.Kind == FloodKind.Conditional ? Condition.Absent : null,
        };

    private TransactionOperation NextPut() => new(TransactionVerb.Put, NextKey()) { Value = _value };

    private Key NextKey() => Key.Of($"flood/{_keys++}");
}
