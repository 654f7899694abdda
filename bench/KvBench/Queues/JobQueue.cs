namespace KvBench.Queues;

/// <summary>One queue in one ring. Its workers add as many jobs as they finish, so its length stays the same.</summary>
internal sealed class JobQueue
{
    public const int Workers = 8;

    /// <summary>etcd takes at most 128 puts in one request.</summary>
    public const int BatchSize = 100;

    /// <summary>etcd counts all keys of a range for each page, so a much longer queue would slow it down.</summary>
    private const int Length = 1_000;

    private const int LargestPage = 1_000;

    private readonly Ledger _ledger = new();
    private readonly string _prefix;
    private readonly int _addedAtOnce;
    private readonly Worker[] _workers;
    private int _lastNumber;
    private int _finished;

    public JobQueue(string name, int addedAtOnce)
    {
        _prefix = $"{name}/jobs/";
        _addedAtOnce = addedAtOnce;
        _workers = [.. Enumerable.Range(0, Workers).Select(_ => new Worker(_prefix, _ledger))];
    }

    public int Finished => _ledger.Finished;

    public int Pages => _workers.Sum(worker => worker.Pages);

    public int Conflicts => _workers.Sum(worker => worker.Conflicts);

    public async Task Fill(IStoreClient client)
    {
        for (var added = 0; added < Length; added += BatchSize)
            await Insist(() => Add(client, BatchSize), "adding the first jobs");
    }

    /// <summary>Finishes one job, and adds new ones if it is time for that.</summary>
    public async ValueTask<Answer> Work(int worker, IStoreClient client, Random random)
    {
        var answer = await _workers[worker].FinishOne(client, random);
        return answer.IsSuccess && Interlocked.Increment(ref _finished) % _addedAtOnce == 0
            ? await Add(client, _addedAtOnce)
            : answer;
    }

    /// <summary>Compares the jobs that are left with the ledger, and returns one line for each kind of fault.</summary>
    public async Task<IEnumerable<string>> Faults(IStoreClient client)
    {
        List<string> left = [];
        for (var after = ""; after is not null;)
        {
            var request = new ListEntries(_prefix, after, LargestPage);
            var page = await Insist(() => client.Ask(request), "listing the jobs that are left");
            left.AddRange(page.Entries.Select(entry => entry.Key));
            after = page.Next;
        }

        return _ledger.Faults(left);
    }

    /// <summary>A node that is cold, or was paused, may miss a deadline.</summary>
    private static Task<Answer> Insist(Func<ValueTask<Answer>> ask, string what) =>
        Eventually.Holds(() => ask().AsTask(), answer => answer.IsSuccess, what, Eventually.Patience);

    private async ValueTask<Answer> Add(IStoreClient client, int count)
    {
        Put[] jobs = [.. Enumerable.Range(0, count).Select(_ => NewJob())];
        var answer = await client.Ask(jobs is [var only] ? only : new Batch(jobs));
        if (answer.IsSuccess)
            _ledger.Add(jobs.Select(job => job.Key));
        return answer;
    }

    /// <summary>Its key rises, and is as long as the recipe's.</summary>
    private Put NewJob()
    {
        var number = Interlocked.Increment(ref _lastNumber);
        var key = $"{_prefix}{number:D19}-{Random.Shared.NextInt64():x16}";
        return new JobValue($"user-{number}@example.com").ToPut(key);
    }
}
