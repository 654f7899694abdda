using KvBench.Clients;
using KvBench.Queues;

namespace KvBench.Tests;

public sealed class QueueTests
{
    public enum Flaw
    {
        None,
        LosesAnswers,
        IgnoresVersions,
        DropsJobs,
        KeepsJobs,
    }

    [Theory]
    [InlineData(Flaw.None, null)]
    [InlineData(Flaw.LosesAnswers, null)]
    [InlineData(Flaw.IgnoresVersions, "finished twice")]
    [InlineData(Flaw.DropsJobs, "lost")]
    [InlineData(Flaw.KeepsJobs, "finished, but still there")]
    public async Task The_audit_finds_what_a_store_does_wrong(Flaw flaw, string? fault)
    {
        using var store = new Store(flaw);

        var queue = await Run(store);

        Assert.Equal(fault, (await queue.Faults(store)).SingleOrDefault()?.Split(':')[0]);
    }

    [Fact]
    public async Task Workers_seldom_race_for_a_job()
    {
        using var store = new Store(Flaw.None);

        var queue = await Run(store);

        Assert.InRange(queue.Conflicts, 1, queue.Finished / 5);
    }

    private static async Task<JobQueue> Run(Store store)
    {
        var queue = new JobQueue("test", addedAtOnce: 1);
        var random = new Random(1);
        await queue.Fill(store);
        for (var step = 0; step < 500; step++)
            await queue.Work(step % JobQueue.Workers, store, random);
        return queue;
    }

    private sealed class Store(Flaw flaw) : IStoreClient
    {
        private readonly SortedDictionary<string, ListedEntry> _entries = new(StringComparer.Ordinal);
        private long _version;

        public ValueTask<Answer> Ask(Request request) => new(request switch
        {
            Put when flaw == Flaw.DropsJobs => Answer.Success,
            Put put => Write(put),
            Batch batch => batch.Puts.Select(Write).ToList()[^1],
            PutIfVersion write => Has(write.Put.Key, write.Version) ? Write(write.Put) : Answer.Conflict,
            DeleteIfVersion delete => Has(delete.Key, delete.Version) ? Delete(delete.Key) : Answer.Conflict,
            _ => List((ListEntries)request),
        });

        public void Dispose() => _entries.Clear();

        private bool Has(string key, long version) =>
            flaw == Flaw.IgnoresVersions || _entries.GetValueOrDefault(key)?.Version == version;

        private Answer Write(Put put)
        {
            _entries[put.Key] = new ListedEntry(put.Key, ++_version, put.Value);
            return Answer.Success with { Version = _version };
        }

        private Answer Delete(string key)
        {
            if (flaw != Flaw.KeepsJobs)
                _entries.Remove(key);
            return flaw == Flaw.LosesAnswers ? new Answer("timed out") : Answer.Success;
        }

        private Answer List(ListEntries list)
        {
            ListedEntry[] page =
                [.. _entries.Values.Where(entry => string.CompareOrdinal(entry.Key, list.After) > 0).Take(list.Limit)];
            return Answer.Success with { Entries = page, Next = page.Length == list.Limit ? page[^1].Key : null };
        }
    }
}
