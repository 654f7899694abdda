using KvMessages;
using KvNode.Storage;
using KvNode.Storage.State;
using KvNode.Tests.Storage;
using KvNode.Tests.Storage.Rocks;
using Xunit.Abstractions;

namespace KvNode.Tests.Replica.Stress;

/// <summary>
/// Real threads race through the partitions, the SQLite journal, the caches and RocksDB, for <c>KV_STRESS_COMMITS</c>
/// commits. <see cref="KeyHistory"/> has the invariants. The seed fixes each thread's choices, but not their order.
/// </summary>
public sealed class ReplicaStressTests
{
    private const int HotKeys = 5;
    private const int Clients = 4;
    private const int LookupThreads = 4;
    private const int CommitsPerFailure = 25;
    private const int MaxExtraCommits = 5_000;

    private static readonly int Commits = LongRun.Number("KV_STRESS_COMMITS", 500);

    private readonly ITestOutputHelper _output;
    private readonly Random _seeds = new(LongRun.Number("KV_STRESS_SEED", 1));
    private readonly Findings _findings = new();
    private readonly Turns _turns;
    private readonly HotKey[] _keys;
    private long _versions;
    private volatile bool _isOver;

    public ReplicaStressTests(ITestOutputHelper output)
    {
        _output = output;
        _turns = new Turns(_seeds.Next());
        _keys = [.. Enumerable.Range(0, HotKeys)
            .Select(i => new HotKey(new KeyHistory(Key.Of($"hot{i}"), _findings), NextVersion))];
    }

    [Fact]
    public async Task A_replica_keeps_its_invariants_while_threads_race_and_commits_fail()
    {
        using var folder = new RocksFolder();
        var table = new HookedTable(folder.Open());
        await using (var replica = new StressedReplica(folder.State + "-journal.db", _findings))
        {
            var (replicas, state) = await replica.StartAsync(table);
            Disturb(table, new Random(_seeds.Next()));
            await RunAsync(replicas, state);
        }

        _output.WriteLine(string.Join(", ", Enum.GetValues<Reached>().Select(kind => $"{kind} {_findings[kind]}")));
        Assert.True(_findings.Violations.Count == 0, string.Join('\n', _findings.Violations.Take(10)));
        Assert.Empty(_findings.Unreached);
    }

    /// <summary>An unlucky schedule may miss a kind of answer, so the run then goes on for longer.</summary>
    private bool IsEnough(int commits) => commits >= Commits + (_findings.Unreached.Any() ? MaxExtraCommits : 0);

    private Version NextVersion() => Version.Of(Interlocked.Increment(ref _versions), 0, 0);

    /// <summary>A commit that the table refuses fails the journal, which refuses its writes and replays them.</summary>
    private void Disturb(HookedTable table, Random chance)
    {
        table.AroundFind = find =>
        {
            _findings.Count(Reached.CacheMiss);
            _turns.Yield(most: 1);
            var row = find();
            _turns.Yield(most: 6);
            return row;
        };
        table.AroundApply = (entries, apply) =>
        {
            if (chance.Next(CommitsPerFailure) == 0)
                throw new EntryTableException("the test has failed this commit");
            _turns.Yield(most: 4);
            apply();
            foreach (var entry in entries)
                _keys.Single(key => key.Key.Equals(entry.Key)).History.OnApplied(entry);
            _findings.Count(Reached.Commit);
            _turns.Yield(most: 16);
        };
    }

    private async Task RunAsync(IActorRef replicas, IEntryState state)
    {
        Task[] threads =
        [
            .. Enumerable.Range(0, Clients).Select(_ => Repeat(new StressClient(replicas, _keys, Chance()).Burst)),
            .. Enumerable.Range(0, LookupThreads).Select(_ => Chance()).Select(own => Repeat(() => LookUp(state, own))),
        ];
        try
        {
            while (_findings[Reached.Commit] is var done && !IsEnough(done) && !HasFailed())
                await Eventually.Holds(() => _findings[Reached.Commit] > done || HasFailed(), "the next commit");
        }
        finally
        {
            _isOver = true;
            await Task.WhenAll(threads);
        }

        Random Chance() => new(_seeds.Next());

        bool HasFailed() => _findings.Violations.Count > 0 || threads.Any(thread => thread.IsFaulted);
    }

    private Task Repeat(Action step) => Task.Factory.StartNew(
        () =>
        {
            while (!_isOver)
            {
                step();
                _turns.Yield(most: 1);
            }
        },
        CancellationToken.None,
        TaskCreationOptions.LongRunning,
        TaskScheduler.Default);

    /// <summary>Reads the state beside the partitions, as the coordinators of ballots and of reads do.</summary>
    private void LookUp(IEntryState state, Random chance)
    {
        var history = _keys[chance.Next(_keys.Length)].History;
        for (var i = 0; i < 2; i++)
        {
            var floor = history.Floor;
            if (state.CachedVersion(history.Key) is var cached && history.Has(cached))
                history.OnFound("the cached version", cached, floor);
            floor = history.Floor;
            var entry = ((DirectState)state).Find(history.Key);
            history.OnFound("a lookup", entry?.Version ?? Version.None, floor);
            _findings.Count(Reached.Lookup);
        }
    }
}
