using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Runs;

/// <summary>What one seed draws and plays with: a ring, its clients, and a place.</summary>
internal sealed class Site : IDisposable
{
    public const string Prefix = "p/";

    private readonly Lazy<DirectoryInfo> _folder = new(() => Directory.CreateTempSubdirectory("kv-model-"));
    private readonly List<Process> _processes = [];
    private int _rings;

    public Site(int seed)
    {
        Dice = new((ulong)seed);
        Trace = new(Scheduler);
        Network = new(Dice.Pick(0.01, 0.2, 1.0));
        Ring = new("ring", Network, Scheduler, Trace);
        Keys = [.. "abcdefg".Take(Dice.Pick(2, 4, 7)).Select(letter => $"{Prefix}{letter}"), "q/a"];
        Clients = new(Ring, Keys, Scheduler, Dice.For("clients"));
        Bucket = new(new(Dice.Pick(0.01, 0.2)), Scheduler)
        {
            MayApplyLate = Dice.Chance(0.5),
            ClockError = TimeSpan.FromMinutes(Dice.Pick(0, 0, -2, 2, -1000, 1000)),
        };
        Ledger = new(Bucket);
        Limits = new(Dice.Pick<int?>(null, null, 2), Dice.Chance(0.7) ? Dice.Seconds(10, 60) : null);
    }

    public Scheduler Scheduler { get; } = new();

    public Dice Dice { get; }

    public Trace Trace { get; }

    public Conditions Network { get; }

    public ModelRing Ring { get; }

    public IReadOnlyList<string> Keys { get; }

    public Clients Clients { get; }

    public Bucket Bucket { get; }

    public Ledger Ledger { get; }

    /// <summary>Those of all commands that prune.</summary>
    public SnapshotRetention Limits { get; }

    /// <summary>Whether the faults have ended, so that every command must succeed.</summary>
    public bool IsCalm { get; set; }

    public DateTimeOffset Now => Scheduler.Now;

    public ModelRing NewRing() => new($"new-{++_rings}", Network, Scheduler, Trace);

    public string PathOf(string file) => Path.Combine(_folder.Value.FullName, file);

    /// <inheritdoc cref="Life.Frailty" path="/summary"/>
    public Process Start(string command, double frailty = 0)
    {
        var name = $"{command}-{_processes.Count + 1}";
        _processes.Add(new(new(name, Scheduler, Dice.For(name), Trace) { Frailty = IsCalm ? 0 : frailty }, this));
        return _processes[^1];
    }

    public void Dispose()
    {
        _processes.ForEach(process => process.Life.End());
        Scheduler.ReleaseThreads();
        if (_folder.IsValueCreated)
            _folder.Value.Delete(recursive: true);
    }
}
