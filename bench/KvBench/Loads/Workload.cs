namespace KvBench.Loads;

/// <summary>What each caller of a load asks.</summary>
/// <param name="Next">Draws a request for the caller with this number.</param>
internal sealed record Workload(string Title, Func<int, Random, Request> Next)
{
    public int Callers { get; init; } = 64;

    /// <summary>How many entries a request counts as.</summary>
    public int Entries { get; init; } = 1;

    /// <summary>The callers use a store's client library, and not the generator's own cheap client.</summary>
    public bool UsesLibrary { get; init; }

    /// <summary>Calls to our nodes share requests. Those to etcd can share a connection in any load.</summary>
    public bool SharesRequests { get; init; }

    /// <summary>What is to be stored beforehand.</summary>
    public DataSet? Data { get; init; }

    /// <summary>The same work by other requests, which not every store has.</summary>
    public Workload? Alternative { get; init; }

    /// <summary>With the same seed, each caller asks the same keys and values in the same order.</summary>
    /// <param name="ring">The name of the clients' ring, which only a <see cref="Routine"/> needs.</param>
    public ClosedLoop Over(IEnumerable<IStoreClient> clients, int seed, string ring = "") =>
        new([.. clients.Select((client, number) => Caller(ring, client, number, new Random(seed * 1_000 + number)))]);

    private Func<ValueTask<Answer>> Caller(string ring, IStoreClient client, int number, Random random)
    {
        var knowsVersion = false;
        return () => Next(number, random) switch
        {
            PutIfUnchanged write => Conditionally(write),
            Transfer transfer => transfer.Through(client),
            Routine routine => routine.Run(ring, client),
            var request => client.Ask(request),
        };

        // At first and after a failure, a plain write finds out the version.
        async ValueTask<Answer> Conditionally(PutIfUnchanged write)
        {
            var answer = knowsVersion ? Answer.Success : await client.Ask(write.Put);
            if (answer.IsSuccess)
                answer = await client.Ask(write);
            knowsVersion = answer.IsSuccess;
            return answer;
        }
    }
}
