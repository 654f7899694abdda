namespace KvBench.Caching;

/// <summary>One kind of call through one library, and what its turns have measured.</summary>
/// <param name="sent">How many requests the library has sent so far.</param>
internal sealed class CacheLoad(string name, Ring ring, IStoreClient client, Workload load, Func<long> sent)
{
    private long _requests;
    private int _seed;

    public string Name => name;

    public Ring Ring => ring;

    public Tally Tally { get; } = new();

    public double RequestsPerCall => (double)_requests / (Tally.Total.Entries + Tally.Failed);

    /// <summary>Writes every key once. A cold node may miss a deadline, so failed writes are repeated.</summary>
    public Task Fill(DataSet data) => Parallel.ForAsync(
        0, data.Count, new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (index, _) =>
        {
            var put = data.PutOf(index, Random.Shared);
            await Eventually.Holds(
                () => client.Ask(put).AsTask(), answer => answer.IsSuccess, $"filling by {name}", Eventually.Patience);
        });

    /// <summary>A turn that does not count.</summary>
    public async Task<Turn> WarmUp(TimeSpan length)
    {
        var tally = new Tally();
        await NextLoop().Run(length, tally);
        return tally.Total;
    }

    public async Task Measure(TimeSpan length)
    {
        var before = sent();
        await ring.Measure(NextLoop(), length, Tally);
        _requests += sent() - before;
    }

    private ClosedLoop NextLoop() => load.Over(Enumerable.Repeat(client, load.Callers), _seed++);
}
