using System.Collections.Concurrent;
using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>Runs a follower an hour after the test's own snapshots. The test plays its streams.</summary>
public abstract class FollowerTest : ArchiveTest, IAsyncLifetime
{
    private readonly CancellationTokenSource _stop = new();
    private volatile Action<string> _beforeStore = _ => { };
    private Task _running = Task.CompletedTask;
    private int _chance = 100;
    private Follower? _follower;

    protected FollowerTest()
    {
        Watches = new(Views);
        Source.RingTime = Clock.GetUtcNow();
    }

    /// <summary>Jumps over the pauses after a failure.</summary>
    internal SkippingClock Clock { get; } =
        new(timer => timer.Period != Timeout.InfiniteTimeSpan, Samples.Now.AddHours(1)) { HasRealTimeouts = true };

    /// <summary>The positions of the points that it has stored.</summary>
    internal ConcurrentQueue<string> Points { get; } = [];

    internal FakeWatches Watches { get; }

    internal FollowSettings Settings { get; set; } = new("", TimeSpan.FromDays(7), TimeSpan.FromDays(1));

    /// <inheritdoc cref="WatchedStore.Before"/>
    internal Action<string> BeforeStore { get => _beforeStore; set => _beforeStore = value; }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    /// <summary>Returns once the follower's pruning has ended too.</summary>
    internal async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext
            | ConfigureAwaitOptions.SuppressThrowing);
    }

    internal DateTimeOffset Advance()
    {
        Clock.Advance(TimeSpan.FromSeconds(2));
        return (Source.RingTime = Clock.GetUtcNow()).Value;
    }

    internal Task<FakeStream> Start()
    {
        _running = RunAsync();
        return Watches.NextAsync();
    }

    internal async Task RunAsync()
    {
        // A slow machine must not make the follower reconnect.
        var options = new KvClientOptions { TimeProvider = Clock, WatchIdleTimeout = TimeSpan.FromHours(1) };
        using var client = new KvClient(options.WithNodes(Source.Urls).FollowingByDefault(), new HttpClient(Watches));
        using var probe = Source.Probe();
        var store = new WatchedStore(Store, Clock) { Before = call => BeforeStore(call), After = NotePoint };
        var progress = new Progress(TextWriter.Synchronized(Said), false, Clock);
        _follower = new(new(
            client, new(client, probe, TimeSpan.Zero, Clock), store, Settings, progress, Clock,
            () => Interlocked.Increment(ref _chance)));
        await _follower.RunAsync(_stop.Token);
    }

    internal Task<bool> StoreLastPointAsync() => _follower!.StoreLastPointAsync();

    /// <summary>Offers cuts until one has become a point.</summary>
    internal Task Reach(FakeStream stream, string position) => Eventually.Holds(
        async () => await stream.CutAsync(position, Advance()) && Points.Contains(position),
        $"there is no point at {position}");

    private void NotePoint(string folder, string file)
    {
        if (ChangeFile.Of(new(file, Size: 1, default)) is { Point: not null } point)
        {
            var packed = File.ReadAllBytes(Store.PathOf(folder, file));
            Points.Enqueue(ChangeLines.Unpack(SnapshotNames.IdOf(folder)!, point, packed, new()).Trailer.Position!);
        }
    }
}
