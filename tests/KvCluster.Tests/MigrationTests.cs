using KvCluster.Tests.Faults;
using KvTesting.Releases;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace KvCluster.Tests;

/// <summary>
/// A node that is killed while it takes over what commit 14a8683 has stored goes on at the next start, and has all of
/// it in the end. <c>KV_TAKEOVER_KILLS</c> makes a long run, <c>KV_TAKEOVER_SEED</c> chooses other moments.
/// </summary>
public sealed class MigrationTests(ITestOutputHelper output) : IDisposable
{
    private static readonly int Kills = LongRun.Number("KV_TAKEOVER_KILLS", 3);

    private static readonly int Seed = LongRun.Number("KV_TAKEOVER_SEED", 1);

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact, Needs(Need.Time), InGate]
    public async Task A_takeover_that_is_killed_at_any_moment_loses_nothing()
    {
        output.WriteLine($"KV_TAKEOVER_SEED={Seed}");
        var chance = new Random(Seed);
        var kills = 0;
        var ends = 0;
        var isWhole = false;
        // It follows what a takeover takes on this machine, now.
        var longest = TimeSpan.FromSeconds(2);
        do
        {
            var data = Path.Combine(_folder.Path, $"data{ends}");
            if (!Directory.Exists(data))
                ReleasedFolder.Extract(data);
            using var node = new Node($"node{ends}", data);
            node.Launch($"127.0.0.1:{node.RemotePort}", "--set", "kv.storage.memtable-size=64KiB");
            if (kills < Kills && await IsKilled(node, longest * chance.NextDouble()))
            {
                kills++;
                isWhole = false;
                longest *= 1.3;
                continue;
            }

            await node.WaitUntilReady();
            Assert.True(
                ReleasedFolder.Entries.SequenceEqual(await ReleasedFolder.Read(node.Url)),
                $"entries are missing after {kills} kills, KV_TAKEOVER_SEED={Seed}");
            await node.Kill();
            longest /= 2;
            ends++;
            isWhole = true;
        }
        while (kills < Kills || !isWhole);

        output.WriteLine($"{kills} kills, {ends} folders that were whole in the end");
    }

    [Fact, Needs(Need.Mounts)]
    public async Task One_without_space_says_how_much_it_needs_and_goes_on_when_there_is_some()
    {
        NodeErrors.Expect(7);
        using var disk = new SmallDisk(64);
        using var node = new Node("node", Path.Combine(disk.Path, "data"));
        ReleasedFolder.Extract(node.DataFolder);
        Grow(Path.Combine(node.DataFolder, "entries.db"));
        // That release kept this much for its next start.
        await File.WriteAllBytesAsync(Path.Combine(node.DataFolder, "reserve"), new byte[128 << 10]);
        disk.Fill();

        node.Launch($"127.0.0.1:{node.RemotePort}");
        await node.Process.WaitForExit(TimeSpan.FromMinutes(2));

        Assert.Equal(1, node.Process.ExitCode);
        Assert.Contains("by an older release, and migrating it temporarily needs", node.Process.Output);
        disk.Free();
        node.Launch($"127.0.0.1:{node.RemotePort}");
        await node.WaitUntilReady();
        Assert.Equal(ReleasedFolder.Entries, await ReleasedFolder.Read(node.Url));
    }

    /// <summary>By 2 MB.</summary>
    private static void Grow(string database)
    {
        using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = database, Pooling = false }.ConnectionString);
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "CREATE TABLE other AS SELECT zeroblob(2000000)";
        command.ExecuteNonQuery();
    }

    /// <returns>False when the takeover was quicker.</returns>
    private static async Task<bool> IsKilled(Node node, TimeSpan after)
    {
        await Eventually.Holds(
            () => Task.FromResult(Has(node, "by an older release") || Has(node, "Ready at")), begun => begun,
            "the takeover begins", TimeSpan.FromMinutes(2));
        var since = TimeProvider.System.GetTimestamp();
        var isReady = await Eventually.Holds(
            () => Task.FromResult(Has(node, "Ready at")),
            ready => ready || TimeProvider.System.GetElapsedTime(since) >= after,
            "the moment comes", TimeSpan.FromMinutes(1));
        if (isReady)
            return false;
        await node.Kill();
        return true;
    }

    private static bool Has(Node node, string line) => node.Process.Output.Contains(line, StringComparison.Ordinal);
}
