using System.Collections.Concurrent;
using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class FollowerTests : ArchiveTest, IAsyncLifetime
{
    /// <summary>Jumps over the pauses after a failure.</summary>
    private readonly SkippingClock _clock =
        new(timer => timer.Period != Timeout.InfiniteTimeSpan, Samples.Now.AddHours(1)) { HasRealTimeouts = true };

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<string> _points = [];
    private readonly FakeWatches _watches;
    private FollowSettings _settings = new("", TimeSpan.FromDays(7), TimeSpan.FromDays(1));
    private volatile Action<string> _beforeStore = _ => { };
    private Task _running = Task.CompletedTask;
    private int _chance = 100;

    public FollowerTests()
    {
        _watches = new(Views);
        Source.RingTime = _clock.GetUtcNow();
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext
            | ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    [Fact]
    public async Task The_changes_from_before_and_during_the_save_are_in_the_first_point()
    {
        var stream = await Start();
        await stream.ResetAsync();
        await stream.PutAsync("a", "undecided");
        var mayFinish = new TaskCompletionSource();
        _beforeStore = call => (call.EndsWith(SnapshotNames.Manifest) ? mayFinish.Task : Task.CompletedTask).Wait();
        await stream.CutAsync("1", Advance());
        await stream.PutAsync("b", "meanwhile");
        await Eventually.Holds(
            async () => await stream.CutAsync("2", Advance()) && Catalog.NewestFirst().Any(HasChanges),
            "no changes are stored during the save");
        Assert.Empty(_points);
        mayFinish.SetResult();

        await Reach(stream, "3");

        Assert.Equal("a=undecided b=meanwhile c=0", StateAt());
        Assert.Empty(Source.Puts);

        static bool HasChanges(StoredSnapshot snapshot) => snapshot.Changes.Files.Count > 0;
    }

    [Fact]
    public async Task A_restart_resumes_the_chain_from_its_last_position()
    {
        using var earlier = await Begin();
        Point(earlier, "a=1");

        var stream = await Start();
        await stream.PutAsync("b", "2");
        await Reach(stream, "next");

        Assert.Equal("here", stream.Position);
        Assert.Equal([earlier.Id], Ids);
        Assert.Equal("a=1 b=2 c=0", StateAt());
    }

    [Theory]
    [InlineData("reset")]
    [InlineData("damaged tip")]
    [InlineData("other ring")]
    public async Task A_chain_that_cannot_go_on_gets_a_new_snapshot_and_keeps_its_points(string cause)
    {
        using var earlier = await Begin();
        var point = Point(earlier, "a=1");
        Point(earlier);
        Source.Values.Clear();
        Source.Identity = cause == "other ring" ? "other" : Source.Identity;
        if (cause == "damaged tip")
            Rewrite(PathOf(earlier.Id, 2));

        var stream = await Start();
        await stream.ResetAsync();
        if (cause == "reset")
            await (stream = await _watches.NextAsync()).ResetAsync();
        await Reach(stream, "new");

        Assert.Null(stream.Position);
        Assert.Equal("", StateAt(id: Ids.Last()));
        Assert.Equal("a=1 b=0 c=0", StateAt(point, earlier.Id));
        Assert.Equal(cause == "other ring", Said.ToString().Contains("a series of its own"));
    }

    [Fact]
    public async Task After_an_outage_of_the_store_it_asks_again_for_what_it_could_not_store()
    {
        var stream = await Start();
        await stream.ResetAsync();
        await Reach(stream, "stored");
        _beforeStore = call => _ = call.StartsWith("write") ? throw new IOException("The bucket is down.") : 0;
        await stream.PutAsync("a", "1");
        await Eventually.Holds(async () => !await stream.CutAsync("lost", Advance()), "the watch goes on");
        _beforeStore = _ => { };

        var again = await _watches.NextAsync();
        await again.PutAsync("a", "1");
        await Reach(again, "later");

        Assert.Equal("stored", again.Position);
        Assert.Equal("a=1 b=0 c=0", StateAt(id: Assert.Single(Ids)));
        Assert.Contains("The bucket is down. Trying again.", Said.ToString());
    }

    [Fact]
    public async Task The_old_watch_goes_on_until_the_new_snapshot_has_a_point_and_then_it_prunes()
    {
        using var older = await Begin();
        Point(older);
        using var old = await Begin();
        Point(old);
        _settings = new("", KeepFor: TimeSpan.FromHours(1), SnapshotEvery: TimeSpan.FromMinutes(30));
        _clock.Advance(_settings.SnapshotEvery);
        Advance();
        var resumed = await Start();
        await Reach(resumed, "old");

        var fresh = await _watches.NextAsync();
        await fresh.ResetAsync();
        await Reach(resumed, "still");
        await Reach(fresh, "new");

        await Eventually.Holds(async () => !await resumed.CutAsync("last", Advance()), "the old watch goes on");
        Assert.Contains("last", _points);
        await Eventually.Holds(() => !Store.Folders().Any(folder => folder.StartsWith(older.Id)), "nothing is pruned");
        Assert.Contains(old.Id, Ids);
    }

    [Fact]
    public async Task It_says_so_when_the_ring_offers_no_points()
    {
        using var earlier = await Begin();
        Point(earlier);
        var stream = await Start();

        await Eventually.Holds(
            async () => await stream.SyncAsync("1", Advance()) && Catalog.Get(earlier.Id).Changes.Files.Count > 5,
            "no changes are stored");
        await Reach(stream, "2");

        Assert.Contains("stored without a point for now. The ring has offered none for 30 s.", Said.ToString());
    }

    [Fact]
    public async Task A_deleted_file_is_noticed_and_a_new_snapshot_follows()
    {
        using var earlier = await Begin();
        Point(earlier);
        var stream = await Start();
        await Reach(stream, "1");

        File.Delete(PathOf(earlier.Id, 1));
        _clock.Advance(TimeSpan.FromMinutes(5));
        await Eventually.Holds(async () => !await stream.CutAsync("2", Advance()), "the broken chain goes on");

        Assert.Null((await _watches.NextAsync()).Position);
    }

    [Fact]
    public async Task A_failed_save_leaves_nothing_behind_and_is_repeated()
    {
        _settings = _settings with { FileLength = 1 };
        Views.Fault = call => call == "page 0" ? FakeViews.Problem(410, "view-closed") : null;
        var stream = await Start();
        await stream.ResetAsync();
        await stream.PutAsync("a", "1");
        await Eventually.Holds(async () => !await stream.CutAsync("1", Advance()), "the watch goes on");

        Assert.Null((await _watches.NextAsync()).Position);
        Assert.Empty(Store.Folders());
    }

    [Theory]
    [InlineData(401, "unauthorized")]
    [InlineData(403, "forbidden")]
    [InlineData(400, "bad-parameter")]
    public async Task A_refused_API_key_or_option_ends_it(int status, string problem)
    {
        _watches.Fault = () => FakeViews.Problem(status, problem);

        var failure = await Assert.ThrowsAnyAsync<KvException>(() => RunAsync().WaitAsync(Eventually.Patience));

        Assert.Equal(status, (int?)failure.StatusCode);
    }

    private void Rewrite(string path)
    {
        File.WriteAllText(path, "rot");
        File.SetLastWriteTimeUtc(path, _clock.GetUtcNow().UtcDateTime);
    }

    private DateTimeOffset Advance()
    {
        _clock.Advance(TimeSpan.FromSeconds(2));
        return (Source.RingTime = _clock.GetUtcNow()).Value;
    }

    private Task<FakeStream> Start()
    {
        _running = RunAsync();
        return _watches.NextAsync();
    }

    private async Task RunAsync()
    {
        // A slow machine must not make the follower reconnect.
        var options = new KvClientOptions { TimeProvider = _clock, WatchIdleTimeout = TimeSpan.FromHours(1) };
        using var client = new KvClient(options.WithNodes(Source.Urls), new HttpClient(_watches));
        using var probe = Source.Probe();
        var store = new WatchedStore(Store, _clock) { Before = call => _beforeStore(call), After = NotePoint };
        var progress = new Progress(TextWriter.Synchronized(Said), false, _clock);
        await new Follower(new(
                client, new(client, probe, TimeSpan.Zero, _clock), store, _settings, progress, _clock,
                () => Interlocked.Increment(ref _chance)))
            .RunAsync(_stop.Token);
    }

    private void NotePoint(string folder, string file)
    {
        if (ChangeFile.Of(new(file, Size: 1, default)) is { Point: not null } point)
        {
            var packed = File.ReadAllBytes(Store.PathOf(folder, file));
            _points.Enqueue(ChangeLines.Unpack(SnapshotNames.IdOf(folder)!, point, packed, new()).Trailer.Position!);
        }
    }

    /// <summary>Offers cuts until one has become a point.</summary>
    private Task Reach(FakeStream stream, string position) => Eventually.Holds(
        async () => await stream.CutAsync(position, Advance()) && _points.Contains(position),
        $"there is no point at {position}");
}
