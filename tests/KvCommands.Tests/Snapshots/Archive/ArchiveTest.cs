using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>Writes a follower's snapshots and changes by hand. The ring begins with a=0, b=0 and c=0.</summary>
public abstract class ArchiveTest : SnapshotTest
{
    /// <summary>The same text is the same write, in whichever chain.</summary>
    private readonly Dictionary<string, ulong> _versions = [];

    private int _writers;

    protected ArchiveTest()
    {
        Source.Values.Clear();
        foreach (var key in "abc")
            Source.Values[$"{key}"] = "0";
        Target.Date = Samples.Now.AddYears(1);
    }

    internal Progress Progress => new(Said, false, Time);

    /// <summary>How far the store's clock is ahead.</summary>
    internal TimeSpan StoreLead { get; set; }

    /// <summary>How far the follower's clock is ahead.</summary>
    internal TimeSpan FollowerLead { get; set; }

    private WatchedStore DatedStore => new(Store, new Leading(Time, () => StoreLead));

    private TimeProvider FollowerClock => new Leading(Time, () => FollowerLead);

    /// <summary>Saves <see cref="SnapshotTest.Source"/>, a second later.</summary>
    internal async Task<ChainWriter> Begin(string prefix = "", int fileLength = 1 << 20)
    {
        Time.Advance(TimeSpan.FromSeconds(1));
        using var client = new KvClient(new KvClientOptions().WithNodes(Source.Urls), new HttpClient(Views));
        using var probe = Source.Probe();
        var store = DatedStore;
        var saver = new SnapshotSaver(client, new(client, probe, TimeSpan.Zero, Time), store, Progress, Time);
        var id = SnapshotNames.Id(Time.GetUtcNow(), chance: 0);
        await saver.SaveFollowedAsync(id, prefix, Source.Identity!, beforeEach: () => { });
        return new(store, id, $"{++_writers:x6}", fileLength) { Position = "here", Clock = FollowerClock };
    }

    /// <summary>A second writer, which continues the chain's tip.</summary>
    internal ChainWriter Fork(string id)
    {
        var snapshot = Catalog.Get(id);
        var writer = new ChainWriter(DatedStore, id, $"{++_writers:x6}", fileLength: 1 << 20) { Clock = FollowerClock };
        var tip = snapshot.Changes.Tip!;
        writer.Continue(snapshot.Changes, tip, new ChainReader(Store, snapshot).TrailerOf(tip));
        return writer;
    }

    /// <summary>Adds changes, and a point five seconds later.</summary>
    /// <param name="changes">As in "a=1 b= -c": a value, an empty value and a deletion.</param>
    /// <param name="corrections">Likewise.</param>
    /// <param name="cutAt">For a stream that is delayed. Otherwise the cut is a second before the point.</param>
    internal DateTimeOffset Point(
        ChainWriter writer, string changes = "", string corrections = "", DateTimeOffset? cutAt = null)
    {
        var began = Time.GetUtcNow();
        Time.Advance(TimeSpan.FromSeconds(5));
        Add(writer, changes);
        var point = writer.BeginPoint();
        Add(writer, corrections, point);
        return writer.EndPoint(point, cutAt ?? began.AddSeconds(4), Time.GetUtcNow());
    }

    internal void Add(ChainWriter writer, string changes, string? point = null)
    {
        foreach (var word in changes.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            _versions.TryAdd(
                word, ((ulong)Time.GetUtcNow().ToUnixTimeMilliseconds() << 20) + (ulong)_versions.Count);
            writer.Add(word.Split('=') is [var key, var value]
                ? new(key, Encoding.UTF8.GetBytes(value)) { Version = new(_versions[word]), Point = point }
                : new(word[1..], Value: null) { Point = point });
        }
    }

    /// <returns>The entries that a founder would load, as in "a=1 b=".</returns>
    internal string StateAt(DateTimeOffset? at = null, string? id = null)
    {
        using var saved = SavedState.Open(Store, SavedState.Find(Store, id, at, Said.WriteLine));
        saved.VerifyChanges(_ => true, _ => { });
        return string.Join(' ', saved.ReadAhead().Select(item => $"{item.Key}={Encoding.UTF8.GetString(item.Value)}"));
    }

    internal string PathOf(string id, int number) =>
        Directory.GetFiles(Path.Combine(Store.Name, SnapshotNames.ChangesOf(id)), $"{number:D8}-*").Single();

    internal string TargetText() => string.Join(' ', Target.Values.Select(entry => $"{entry.Key}={entry.Value}"));

    private sealed class Leading(TimeProvider time, Func<TimeSpan> lead) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => time.GetUtcNow() + lead();
    }
}
