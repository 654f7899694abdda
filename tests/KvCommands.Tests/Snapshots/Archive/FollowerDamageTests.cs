namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>A follower notices when its points cannot be restored, or are old.</summary>
public sealed class FollowerDamageTests : FollowerTest
{
    [Theory]
    [InlineData("deleted")]
    [InlineData("cut off")]
    [InlineData("overwritten")]
    [InlineData("overwritten part")]
    public async Task Damage_is_noticed_within_five_minutes_and_a_new_snapshot_follows(string damage)
    {
        using var earlier = await Begin();
        Point(earlier);
        var stream = await Start();
        await Reach(stream, "1");

        var path = damage.EndsWith("part") ? Store.PathOf(earlier.Id, SnapshotNames.Part(1)) : PathOf(earlier.Id, 1);
        var length = new FileInfo(path).Length;
        File.WriteAllBytes(path, damage == "cut off" ? File.ReadAllBytes(path)[..100] : new byte[length]);
        File.SetLastWriteTimeUtc(path, Samples.Now.AddMinutes(1).UtcDateTime);
        if (damage == "deleted")
            File.Delete(path);
        Clock.Advance(TimeSpan.FromMinutes(5));
        await Eventually.Holds(async () => !await stream.CutAsync("2", Advance()), "the broken chain goes on");

        Assert.Null((await Watches.NextAsync()).Position);
    }

    [Fact]
    public async Task A_file_that_cannot_be_read_for_now_ends_no_chain()
    {
        using var earlier = await Begin();
        Point(earlier);
        Point(earlier);
        var stream = await Start();
        await Reach(stream, "1");
        BeforeStore = call => _ = call.Contains(".changes/00000001") ? throw new IOException("Input/output error.") : 0;

        Clock.Advance(TimeSpan.FromMinutes(5));
        await Reach(stream, "2");
        await Eventually.Holds(() => Said.ToString().Contains("checked again in 5 minutes"), "no warning");
        await Reach(stream, "3");

        Assert.Equal([earlier.Id], Ids);
    }

    [Fact]
    public async Task A_chain_with_a_file_that_was_cut_off_is_not_resumed()
    {
        using var earlier = await Begin();
        Point(earlier);
        Point(earlier);
        var path = PathOf(earlier.Id, 1);
        File.WriteAllBytes(path, File.ReadAllBytes(path)[..100]);
        File.SetLastWriteTimeUtc(path, Samples.Now.UtcDateTime);

        Assert.Null((await Start()).Position);
    }

    [Fact]
    public async Task It_warns_while_the_point_that_it_resumes_is_old()
    {
        using var earlier = await Begin();
        Point(earlier);

        var stream = await Start();
        Assert.Contains("Warning: The newest point lacks the writes of the last 3,59", Said.ToString());
        await Reach(stream, "1");

        await Eventually.Holds(() => Said.ToString().Contains("is recent again"), "the warning stands");
    }
}
