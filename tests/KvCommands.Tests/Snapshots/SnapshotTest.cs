using KvCommands.Bulk.Import;
using KvCommands.Tests.Bulk;
using KvTesting.Platform;

namespace KvCommands.Tests.Snapshots;

/// <summary>A ring whose entries fill several small parts, an empty ring, and a folder.</summary>
public abstract class SnapshotTest : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kv-snapshot-");

    protected SnapshotTest()
    {
        (Views, TargetViews) = (new(Source), new(Target));
        for (var i = 0; i < 3000; i++)
            Source.Values[$"k{i:D4}"] = new('v', 100);
    }

    internal FakeRing Source { get; } = new() { Identity = "source" };

    internal FakeRing Target { get; } = new() { Identity = "target" };

    internal FakeViews Views { get; }

    internal FakeViews TargetViews { get; }

    /// <summary>That of the latest save.</summary>
    internal SnapshotSaver? Saver { get; private set; }

    /// <summary>That of the latest restore.</summary>
    internal SnapshotRestorer? Restorer { get; private set; }

    /// <summary>Jumps over the client's pauses, which are tasks. All other timers wait for the test.</summary>
    internal SkippingClock Time { get; } = new(timer => timer.State is Task, Samples.Now);

    /// <summary>1 lets a test act at a known point of the listing, when a part is written.</summary>
    internal int PartsAtOnce { get; set; } = SnapshotPart.AtOnce;

    internal string StateName { get; set; } = "state";

    internal StateFile<ImportState> State => new(Path.Combine(_folder.FullName, StateName), Time);

    internal StringWriter Said { get; } = new();

    internal FolderStore Store => new(Path.Combine(_folder.FullName, "place"));

    internal SnapshotCatalog Catalog => new(Store);

    internal IEnumerable<string> Ids => Catalog.List().Select(snapshot => snapshot.Id);

    public void Dispose() => TestFiles.DeleteFolder(_folder.FullName);

    /// <param name="calls">Their beginning, as in "delete ID".</param>
    internal WatchedStore Refusing(string calls) => new(Store, Time)
    {
        Before = call =>
        {
            if (call.StartsWith(calls))
                throw new IOException("Refused.");
        },
    };

    /// <summary>A store that acts before it writes a file whose name ends like this.</summary>
    internal WatchedStore Writing(string file, Action act) => new(Store, Time)
    {
        Before = call =>
        {
            if (call.StartsWith("write") && call.EndsWith(file))
                act();
        },
    };

    internal async Task<SnapshotReader> Save(int? keep = null, string prefix = "", ISnapshotStore? store = null)
    {
        Time.Advance(TimeSpan.FromHours(1));
        var options = new KvClientOptions { TimeProvider = Time }.WithNodes(Source.Urls);
        using var client = new KvClient(options, new HttpClient(Views));
        using var probe = Source.Probe();
        var ring = new RingChecks(client, probe, TimeSpan.Zero, Time);
        var saver = Saver = new SnapshotSaver(client, ring, store ?? Store, new(Said, false, Time), Time)
        {
            PartLength = 100_000,
            PartsAtOnce = PartsAtOnce,
        };
        var saved = await saver.SaveAsync(prefix, chance: 0);
        saver.Prune(saved.Id, new(keep, KeepFor: null));
        return saved;
    }

    internal async Task<Tally> Restore(
        RestoreSettings? settings = null, string? id = null, ISnapshotStore? store = null, bool keepsProgress = true,
        DateTimeOffset? at = null, TimeProvider? time = null)
    {
        time ??= Time;
        using var client = TargetViews.Connect();
        using var probe = Target.Probe();
        var restorer = Restorer = new SnapshotRestorer(client, probe, settings ?? new(), new(Said, false, time), time);
        store ??= Store;
        using var snapshot = SavedState.Open(store, SavedState.Find(store, id, at, Said.WriteLine));
        return await restorer.RunAsync(snapshot, keepsProgress ? State : null);
    }
}
