using KvTesting.Platform;

namespace KvBench.Comparison;

/// <summary>One server fails while each has one client that writes without a pause.</summary>
/// <param name="Hangs">It keeps its connections and answers nothing (SIGSTOP); otherwise it is killed.</param>
/// <param name="HitsLeader">Otherwise it hits a follower. A ring without a leader loses its last node.</param>
internal sealed record Fault(bool Hangs, bool HitsLeader)
{
    private static readonly TimeSpan ClientTimeout = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan Before = Scale.Seconds(3);
    private static readonly TimeSpan Length = Scale.Seconds(5);

    /// <summary>Kills come last, since they leave a cold process.</summary>
    public static IReadOnlyList<Fault> All { get; } =
    [
        new(Hangs: true, HitsLeader: true), new(Hangs: true, HitsLeader: false),
        new(Hangs: false, HitsLeader: true), new(Hangs: false, HitsLeader: false),
    ];

    public string Title(bool hasRoles) => (Hangs ? "a node hangs" : "a node is killed")
        + (!hasRoles ? "" : HitsLeader ? " (etcd: the leader)" : " (etcd: a follower)");

    /// <summary>Leaves the ring whole again.</summary>
    public async Task<WriteGaps> Measure(Ring ring, Workload puts)
    {
        await ring.Settle();
        await ring.Load(puts with { Callers = ring.Size }, Task.Delay(Before), ring.Ways.First(way => way.IsSpread));
        await ring.WaitUntilWhole();
        var victim = ring.Leader is { } leader ? (leader + (HitsLeader ? 0 : 1)) % ring.Size : ring.Size - 1;
        ImpatientClient[] clients =
        [
            .. Enumerable.Range(0, ring.Size).Select(server =>
                new ImpatientClient(ring, server, fallback: server == victim ? (victim + 1) % ring.Size : server)),
        ];
        var end = Strike(ring, victim, clients);
        var others = new Tally();
        var own = new Tally();
        await Task.WhenAll(
            puts.Over(clients.Except([clients[victim]]), seed: 0).Run(end, others),
            puts.Over([clients[victim]], seed: 1).Run(end, own));
        Array.ForEach(clients, client => client.Dispose());
        if (!Hangs)
            await ring.Start();
        await ring.Resume();
        return new WriteGaps(others.LongestWait, own.LongestWait);
    }

    /// <summary>Ends only when every client has written again, so that no gap is cut short.</summary>
    private async Task Strike(Ring ring, int victim, ImpatientClient[] clients)
    {
        await AllWrite();
        if (Hangs)
            ring.ProcessOf(victim).Send(Signal.Stop);
        else
            await ring.Kill(victim);
        await Task.Delay(Length);
        await AllWrite();

        Task AllWrite() => Task.WhenAll(
            from client in clients
            let before = client.Successes
            select Eventually.Holds(() => client.Successes > before, $"a write to {ring.Name}"));
    }

    /// <summary>After a failure or a timeout, it goes on with a new connection to its fallback.</summary>
    private sealed class ImpatientClient(Ring ring, int server, int fallback) : IStoreClient
    {
        private IStoreClient _client = ring.Connect(server);

        public int Successes { get; private set; }

        public async ValueTask<Answer> Ask(Request request)
        {
            var answer = await InTime(request);
            if (answer.IsSuccess)
            {
                Successes++;
                return answer;
            }

            _client.Dispose();
            _client = ring.Connect(fallback);
            return answer;
        }

        public void Dispose() => _client.Dispose();

        private async Task<Answer> InTime(Request request)
        {
            try
            {
                return await _client.Ask(request).AsTask().WaitAsync(ClientTimeout);
            }
            catch (TimeoutException timeout)
            {
                return new Answer(timeout.Message);
            }
        }
    }
}

/// <summary>The longest times without a successful write.</summary>
/// <param name="ThroughOthers">For any client of a healthy server.</param>
/// <param name="OfItsClient">For the client of the failed one, which moves on to the next.</param>
internal sealed record WriteGaps(TimeSpan ThroughOthers, TimeSpan OfItsClient);
