using System.Diagnostics;

namespace KvBench.Queues;

/// <summary>
/// A worker that follows the steps of docs/use/queue.md, with that page's numbers. Its jobs take no time and never
/// fail, so it releases none. A job whose claim or deletion has failed comes back when the claim lapses.
/// </summary>
internal sealed class Worker(string prefix, Ledger ledger)
{
    private const int ClaimSeconds = 30;
    private const int Choice = 100;
    private const int PageSize = Choice + 25;

    private static readonly Answer NoJob = new("no job is due");

    private readonly Queue<(ListedEntry Entry, JobValue Value)> _due = [];
    private Dictionary<(string Key, long Version), long> _firstSeen = [];

    /// <summary>How many pages it has asked for.</summary>
    public int Pages { get; private set; }

    /// <summary>How many races it has lost.</summary>
    public int Conflicts { get; private set; }

    /// <summary>Goes on until it has finished a job, or a request has failed.</summary>
    public async ValueTask<Answer> FinishOne(IStoreClient client, Random random)
    {
        while (true)
        {
            if (_due.Count == 0 && await FindDue(client, random) is { IsSuccess: false } failed)
                return failed;
            var (entry, value) = _due.Dequeue();
            var answer = await Attempt(client, entry, value);
            if (!answer.IsSuccess)
                _due.Clear();
            if (answer != Answer.Conflict)
                return answer;
            Conflicts++;
        }
    }

    private async ValueTask<Answer> Attempt(IStoreClient client, ListedEntry entry, JobValue value)
    {
        var claimed = value with { Attempts = value.Attempts + 1, Wait = ClaimSeconds };
        var claim = await client.Ask(new PutIfVersion(claimed.ToPut(entry.Key), entry.Version));
        if (!claim.IsSuccess)
            return claim;
        var finish = await client.Ask(new DeleteIfVersion(entry.Key, claim.Version));
        ledger.Finish(entry.Key, finish);
        return finish;
    }

    private async ValueTask<Answer> FindDue(IStoreClient client, Random random)
    {
        List<(ListedEntry, JobValue)> due = [];
        Dictionary<(string, long), long> firstSeen = [];
        for (var after = ""; after is not null && due.Count < Choice; Pages++)
        {
            var page = await client.Ask(new ListEntries(prefix, after, PageSize));
            if (!page.IsSuccess)
                return page;
            var now = Stopwatch.GetTimestamp();
            foreach (var entry in page.Entries.TakeWhile(_ => due.Count < Choice))
            {
                var value = JobValue.Of(entry);
                var id = (entry.Key, entry.Version);
                firstSeen[id] = _firstSeen.GetValueOrDefault(id, now);
                if (Stopwatch.GetElapsedTime(firstSeen[id], now).TotalSeconds >= value.Wait)
                    due.Add((entry, value));
            }

            after = page.Next;
        }

        _firstSeen = firstSeen;
        var start = random.Next(due.Count);
        foreach (var job in due[start..].Concat(due[..start]))
            _due.Enqueue(job);
        return due.Count > 0 ? Answer.Success : NoJob;
    }
}
