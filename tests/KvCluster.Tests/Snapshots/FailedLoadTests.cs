using KvCluster.Tests.Faults;
using static KvCluster.Tests.Snapshots.WrittenSnapshot;

namespace KvCluster.Tests.Snapshots;

/// <summary>A founder whose snapshot cannot be loaded says why, and the same command works once it can.</summary>
public sealed class FailedLoadTests
{
    [Fact]
    public async Task A_damaged_or_cut_off_part_ends_the_start_and_leaves_nothing()
    {
        NodeErrors.Expect(7);
        using var snapshot = new WrittenSnapshot(500);
        using var ring = Cluster.Of(1);
        var part = snapshot.PathOf("00003.jsonl.gz");
        var intact = await File.ReadAllBytesAsync(part);

        await File.WriteAllBytesAsync(part, intact[..^1]);
        ring.Launch(ring[0], snapshot.Options);
        await ring[0].Fails("00003.jsonl.gz is cut off");
        await File.WriteAllBytesAsync(part, [.. intact[..^1], (byte)~intact[^1]]);
        ring.Launch(ring[0], snapshot.Options);
        await ring[0].Fails("00003.jsonl.gz is damaged");

        Assert.Equal("lock", Path.GetFileName(Assert.Single(Directory.GetFileSystemEntries(ring[0].DataFolder))));
    }

    [Fact, Needs(Need.Time)]
    public async Task A_snapshot_from_the_future_is_loaded_only_with_lower_tokens()
    {
        NodeErrors.Expect(7);
        using var snapshot = new WrittenSnapshot(10, age: TimeSpan.FromDays(-1));
        using var ring = Cluster.Of(1);

        ring.Launch(ring[0], snapshot.Options);
        await ring[0].Fails("fencing tokens would go backwards");
        await ring.StartStopped([.. snapshot.Options, "--allow-lower-tokens"]);

        await ring[0].Lists(snapshot.Entries);
        Assert.True((await ring[0].Serves(http => http.Put(KeyOf(0), "new"))).Version < snapshot.Highest);
        Assert.Equal("new", (await ring[0].Serves(http => http.Get(KeyOf(0)))).Body);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_founder_waits_for_a_clock_that_is_a_little_behind()
    {
        using var snapshot = new WrittenSnapshot(10, age: TimeSpan.FromSeconds(-8));
        using var ring = Cluster.Of(1);

        await ring.StartStopped([.. snapshot.Options, "--set", "kv.clock.max-drift=4s"]);

        using var client = new RawClient(ring[0].Url);
        Assert.True((await client.Put(KeyOf(0), "new")).Version > snapshot.Highest);
    }

    [Fact, Needs(Need.Linux, Need.Time)]
    public async Task After_a_kill_the_same_command_starts_over_and_then_keeps_the_data()
    {
        using var snapshot = new WrittenSnapshot(20_000, new string('v', 5000));
        using var ring = Cluster.Of(1);
        ring.Launch(ring[0], snapshot.Options);
        await Eventually.Holds(
            () => Task.FromResult(Directory.Exists(Path.Combine(ring[0].DataFolder, "state"))), exists => exists,
            "the load begins", Eventually.Patience, everyMs: 1);
        await ring[0].Kill();

        await ring.StartStopped(snapshot.Options);
        Assert.Equal(5000, (await ring[0].Serves(http => http.Get(KeyOf(19_999)))).Body.Length);
        await ring[0].Serves(http => http.Delete(KeyOf(0)));
        await ring[0].Kill();
        await ring.StartStopped(snapshot.Options);

        Assert.Equal(404, (int?)(await ring[0].Serves(http => http.Get(KeyOf(0)))).Status);
    }

    [Fact, Needs(Need.Mounts)]
    public async Task After_a_full_disk_the_same_command_starts_over()
    {
        NodeErrors.Expect(7);
        using var snapshot = new WrittenSnapshot(2000, new string('v', 20_000));
        using var disk = new SmallDisk(megabytes: 16);
        using var node = new Node("founder", Path.Combine(disk.Path, "data"));

        node.Launch(node.Address, snapshot.Options);
        await node.Fails("space");
        SmallDisk.Run("mount", "-o", "remount,size=400m", disk.Path);
        node.Launch(node.Address, snapshot.Options);

        Assert.Equal(20_000, (await node.Serves(http => http.Get(KeyOf(1999)))).Body.Length);
    }
}
