using Akka.Kv.Client.Backups;
using KvCommands.Snapshots.Archive;
using Microsoft.Extensions.Time.Testing;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>When a follower stores a point: on an idle ring, after a change, and before it stops.</summary>
public sealed class FollowerPaceTests : FollowerTest
{
    [Theory]
    [InlineData(0, "5 10 30 60 90")]
    [InlineData(42, "5 10 30 45 50 60 90")]
    public void A_point_comes_every_30_seconds_and_at_the_two_cuts_after_a_change(int changedAt, string points)
    {
        var schedule = new PointSchedule();
        var stored = new List<int>();
        foreach (var second in Enumerable.Range(0, 100))
        {
            var now = TimeSpan.FromSeconds(second);
            if (second == changedAt)
                schedule.AddLine(now);
            Assert.False(schedule.IsFileDue(now));
            if (second == 0 || second % 5 != 0 || !schedule.IsPointDue(now))
                continue;
            schedule.EndPoint(now);
            stored.Add(second);
        }

        Assert.Equal(points, string.Join(' ', stored));
    }

    [Fact]
    public async Task The_cuts_of_an_idle_ring_are_passed_over_until_a_key_changes()
    {
        using var writer = await Begin();
        using var client = new KvClient(new KvClientOptions().WithNodes(Source.Urls), new HttpClient(Views));
        await new RingTime(client, Time).RefreshAsync();
        using var lag = new LagAlarm(Progress, Time);
        var recorder = new ChainRecorder(
            new(client, null!, Store, Settings, Progress, Time, () => 0),
            new(lag, Task.CompletedTask, new(), CancellationToken.None), Source.Identity!, writer);
        var cut = new BackupEvent.Synced("here", new(client.Ring, "", new(CompleteUntil: 0), node: null!));
        var files = new List<int>();

        foreach (var next in new BackupEvent[] { cut, cut, cut, cut, new BackupEvent.Change("a", null), cut })
        {
            Time.Advance(TimeSpan.FromSeconds(4));
            await recorder.TakeAsync(next, isSaved: true, CancellationToken.None);
            files.Add(writer.Last!.Number);
        }

        Assert.Equal([1, 2, 2, 2, 2, 3], files);
        Assert.Equal("b=0 c=0", StateAt());
    }

    [Fact]
    public async Task Before_it_stops_it_stores_a_cut_that_was_made_after_the_request()
    {
        var old = await Resume();
        await Reach(old, "before");

        var stopping = StoreLastPointAsync();
        var fresh = await Watches.NextAsync();
        Assert.False(stopping.IsCompleted);
        await fresh.PutAsync("a", "last");
        await fresh.CutAsync("after", Advance());

        Assert.True(await stopping);
        Assert.Equal("before", fresh.Position);
        Assert.Equal("a=last b=0 c=0", StateAt());
    }

    [Fact]
    public async Task A_stop_before_the_first_sync_still_gets_the_snapshot_and_a_point()
    {
        var first = await Start();
        await first.ResetAsync();
        await first.PutAsync("a", "early");

        var stopping = StoreLastPointAsync();
        await first.SyncAsync("synced", Advance());
        var second = await Watches.NextAsync();
        await Reach(second, "after");

        Assert.True(await stopping);
        Assert.Equal("synced", second.Position);
        Assert.Equal("a=early b=0 c=0", StateAt());
    }

    [Fact]
    public async Task A_stop_waits_ten_seconds_for_a_point_and_then_warns()
    {
        var time = new FakeTimeProvider();
        var stopping = new Follower(new(null!, null!, Store, Settings, Progress, time, () => 0)).StoreLastPointAsync();

        time.Advance(TimeSpan.FromSeconds(9));
        Assert.False(stopping.IsCompleted);
        time.Advance(TimeSpan.FromSeconds(1));

        Assert.False(await stopping);
        Assert.Contains("Warning: No last point could be stored", Said.ToString());
    }

    private async Task<FakeStream> Resume()
    {
        using var earlier = await Begin();
        Point(earlier);
        return await Start();
    }
}
