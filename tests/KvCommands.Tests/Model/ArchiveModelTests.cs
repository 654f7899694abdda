using KvCommands.Tests.Model.Time;
using Xunit.Abstractions;

namespace KvCommands.Tests.Model;

/// <summary>
/// Runs the commands that back up, undo and copy against a model of a ring and a store. <c>KV_ARCHIVE_SEEDS</c> is the
/// number of seeds, and <c>KV_ARCHIVE_SEED</c> the first. They run alone, since virtual time waits for the thread pool.
/// </summary>
/// <remarks>
/// A seed replays step by step, unless the client's unseeded backoff decides a retry, as it can while the ring is down.
/// </remarks>
[Collection(nameof(ArchiveModelTests))]
[CollectionDefinition(nameof(ArchiveModelTests), DisableParallelization = true)]
public sealed class ArchiveModelTests(ITestOutputHelper output)
{
    private static readonly int First = LongRun.Number("KV_ARCHIVE_SEED", 1);
    private static readonly int Seeds = LongRun.Number("KV_ARCHIVE_SEEDS", 60);

    [Fact]
    [InGate]
    public async Task The_commands_keep_the_promises_of_the_manual()
    {
        foreach (var seed in Enumerable.Range(First, Seeds))
        {
            var trace = await PlayAsync(seed);
            if (trace.Violation is null)
                continue;
            output.WriteLine(string.Join('\n', trace.Lines));
            Assert.Fail($"{trace.Violation}\nTo replay it, set KV_ARCHIVE_SEED={seed} and KV_ARCHIVE_SEEDS=1.");
        }
    }

    internal static Task<Trace> PlayAsync(int seed) => Task.Factory.StartNew(
        () => Story.Play(seed), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
