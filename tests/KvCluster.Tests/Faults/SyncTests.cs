using System.Net;
using KvCluster.Tests.Crash;

namespace KvCluster.Tests.Faults;

/// <summary>
/// Syncs that fail, by the hand of <c>strace</c>: what was not synced is not acknowledged, and not taken for durable by
/// a later sync that succeeds.
/// </summary>
[Needs(Need.Tracing)]
public sealed class SyncTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    [Theory, EachJournal]
    public async Task A_journal_that_cannot_be_synced_acknowledges_nothing_and_goes_on_when_it_can(string journal)
    {
        // Each thread that syncs meets the fault three times. With many threads, that exceeds the 15 s after which a
        // node says that it cannot write.
        NodeErrors.Expect(2302, 2481);
        using var cluster = await Cluster.Start(
            1, "--journal", journal, "--set", "kv.storage.restart-backoff-max=200ms");
        var node = cluster[0];
        var history = new History();
        await using var load = new LoadDriver([node.Url], history, quorum: (1, 1));
        await load.WaitForProgress(50, Limit);

        using (await SyncFault.Begin(node.Process.Id, Journals.CommitFiles(journal, node.DataFolder), count: 3))
        {
            await Eventually.Holds(
                () => Task.FromResult(history.Operations.Count(operation =>
                    operation is { IsWrite: true, Outcome: Outcome.Unknown, Status: not null })),
                failed => failed > 0, "a write is answered with an error", Limit);
            await load.WaitForProgress(200, Limit);
        }

        await node.Kill();
        await cluster.Restart(node);
        await load.WaitForProgress(20, Limit);

        await load.Stop();
        await load.ReadAll();
        Assert.Empty(HistoryChecker.Objections(history.Operations));
    }

    [Theory, EachJournal]
    public async Task With_async_a_single_write_is_synced_and_a_failure_of_that_ends_the_node(string journal)
    {
        NodeErrors.Expect(5, 2405);
        using var cluster = await Cluster.Start(1, "--journal", journal, "--set", "kv.storage.durability=async");
        var node = cluster[0];
        using var client = new RawClient(node.Url);
        var file = Journals.CommitFiles(journal, node.DataFolder)[0];

        using (await SyncFault.Begin(node.Process.Id, file, count: 1))
        {
            // The sync of the start's own event may end the node before it answers.
            await client.Put("k", "v", "ack=1&from=1");
            await node.Process.WaitForExit(Limit);
        }

        Assert.Equal(1, node.Process.ExitCode);
        Assert.Contains($"cannot sync {file}", node.Process.Output);
    }

    [Theory]
    [InlineData(".sst")]
    [InlineData("MANIFEST")]
    public Task A_flush_that_cannot_sync_ends_the_node_which_goes_on_from_its_journal(string file) =>
        FailFlush(Journals.Sqlite, file);

    [Theory, Needs(Need.Time)]
    [InlineData(".sst")]
    [InlineData("MANIFEST")]
    public Task A_flush_that_cannot_sync_ends_the_node_which_goes_on_from_its_segments(string file) =>
        FailFlush(Journals.Segments, file);

    private static async Task FailFlush(string journal, string file)
    {
        NodeErrors.Expect(5, 2302, 2405);
        using var cluster = await Cluster.Start(1, [.. CrashSettings.RestlessStorage, "--journal", journal]);
        var node = cluster[0];
        var history = new History();
        await using var load = new LoadDriver([node.Url], history, quorum: (1, 1));
        await load.WaitForProgress(50, Limit);

        var state = Path.Combine(node.DataFolder, "state");
        var files = file == ".sst" ? NextRows(state) : Directory.GetFiles(state, $"{file}*");
        using (await SyncFault.Begin(node.Process.Id, files, count: 1))
            await node.Process.WaitForExit(Limit);
        Assert.Equal(1, node.Process.ExitCode);
        Assert.Contains("stopping the node after a storage failure", node.Process.Output);
        Assert.Contains(state, node.Process.Output);
        Assert.Contains(file, node.Process.Output);

        await cluster.Restart(node);
        await load.WaitForProgress(20, Limit);
        await load.Stop();
        await load.ReadAll();
        Assert.Empty(HistoryChecker.Objections(history.Operations));
    }

    [Fact]
    public async Task A_lack_of_descriptors_is_no_failed_sync_and_passes_without_a_loss()
    {
        // The fault and the journal's pauses can add up to the 15 s after which a node says that it cannot write.
        NodeErrors.Expect(2302, 2311, 2403, 2481);
        using var cluster = await Cluster.Start(
            1, [.. CrashSettings.RestlessStorage, "--set", "kv.storage.durability=async"]);
        var node = cluster[0];
        var history = new History();
        await using var load = new LoadDriver([node.Url], history, quorum: (1, 1));
        await load.WaitForProgress(50, Limit);

        var (state, log) = (Path.Combine(node.DataFolder, "state"), Path.Combine(node.DataFolder, "journal.db-wal"));
        using (await SyncFault.OfDescriptors(node.Process.Id, NextRows(state).Append(log)))
        {
            // By the last line writes have stopped, and more than one flush has failed.
            foreach (var line in (string[])["out of file descriptors", "cannot sync the journal", "it in 1600 ms"])
            {
                await load.HurryDuring(Eventually.Holds(
                    () => Task.FromResult(node.Process.Output), said => said.Contains(line, StringComparison.Ordinal),
                    $"the log says '{line}'", Limit));
            }
        }

        using var client = new RawClient(node.Url);
        await Eventually.Holds(() => client.Put("after", "v"), answer => answer.IsSuccess, "writes go on", Limit);
        await load.WaitForProgress(300, Limit);
        await node.Kill();
        await cluster.Restart(node);
        await load.Stop();
        await load.ReadAll();
        Assert.Empty(HistoryChecker.Objections(history.Operations));
    }

    /// <summary>The files that flushes will write: RocksDB numbers all that it makes.</summary>
    private static IEnumerable<string> NextRows(string state)
    {
        var last = Directory.GetFiles(state)
            .Max(path => int.TryParse(Path.GetFileNameWithoutExtension(path), out var number) ? number : 0);
        return Enumerable.Range(last + 1, 300).Select(number => Path.Combine(state, $"{number:d6}.sst"));
    }

    [Fact]
    public async Task A_clock_that_cannot_be_synced_hands_out_no_version_until_it_can()
    {
        using var cluster = await Cluster.Start(1);
        var node = cluster[0];
        var history = new History();
        await using var load = new LoadDriver([node.Url], history, quorum: (1, 1));
        await load.WaitForProgress(50, Limit);

        using (await SyncFault.Begin(node.Process.Id, Path.Combine(node.DataFolder, "clock"), count: 10_000))
        {
            await Eventually.Holds(
                () => Task.FromResult(history.Operations.Count(operation =>
                    operation is { IsWrite: true, Status: (int)HttpStatusCode.ServiceUnavailable })),
                refused => refused > 0, "a write is refused", Limit);
        }

        await load.WaitForProgress(50, Limit);
        await load.Stop();
        await load.ReadAll();
        Assert.Empty(HistoryChecker.Objections(history.Operations));
    }
}
