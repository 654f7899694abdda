using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Storage.Rocks;
using KvPlatform;

namespace KvNode.Storage.Space;

/// <summary>
/// Measures the free space for the <see cref="SpaceGate"/>. While it is low, the state is compacted after deletes:
/// tombstones are too small to make RocksDB begin that. It blocks on the disk, so it has its own thread.
/// </summary>
/// <param name="minFree">The configured threshold, in bytes.</param>
internal sealed class SpaceMonitor(NodeStatus status, SpaceGate gate, DataDisk disk, RocksTable table, long minFree)
    : UntypedActor, IWithTimers, IDisposable
{
    public const string Name = "space-watcher";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Lets many deletes share a compaction.</summary>
    private static readonly TimeSpan CompactionPause = TimeSpan.FromSeconds(2);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly CancellationTokenSource _stopping = new();

    /// <summary>The <see cref="SpaceGate.Deletes"/> before the last compaction; null = none in this shortage.</summary>
    private long? _compacted;

    /// <summary>Whether the table compacts by itself; null = unknown after a failure.</summary>
    private bool? _isAutomatic = true;

    private bool _isCompacting;
    private bool _isFailing;
    private bool _lacksInodes;

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(NodeStatus status, SpaceGate gate, DataDisk disk, RocksTable table, long minFree) =>
        Akka.Actor.Props.Create(() => new SpaceMonitor(status, gate, disk, table, minFree))
            .WithDispatcher(StorageDispatchers.Blocking);

    /// <summary>Akka.NET calls it after <see cref="PostStop"/>.</summary>
    public void Dispose() => _stopping.Dispose();

    protected override void PreStart() => Timers.StartPeriodicTimer(Name, new Measure(), TimeSpan.Zero, Interval);

    protected override void PostStop() => _stopping.Cancel();

    protected override void PostRestart(Exception reason)
    {
        _isAutomatic = null;
        base.PostRestart(reason);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Measure:
                Poll();
                break;
            case Compacted done:
                _isCompacting = false;
                Timers.StartSingleTimer(nameof(CompactionPause), new Measure(), CompactionPause);
                if (done.Failure is not null)
                {
                    _compacted = null;
                    Report(done.Failure);
                }

                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Poll()
    {
        try
        {
            var threshold = SpaceThreshold.Of(minFree, disk.Size);
            // Released ballast is not for new values.
            var free = Math.Max(0, disk.Free + disk.Ballast - threshold.Ballast);
            var reading = new SpaceReading(threshold.Next(gate.Reading.Level, free), free, threshold);
            Publish(reading);
            ReportInodes(free, disk.FreeInodes);
            if (reading.Level == SpaceLevel.Enough)
                Provide(reading);
            else
                MakeRoom(reading.Level);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Report(e.Message);
        }
    }

    private void Publish(SpaceReading reading)
    {
        var freeMiB = reading.Free >> 20;
        var neededMiB = reading.Threshold.ResumeAt >> 20;
        if (reading.Refusal is not null && gate.Reading.Refusal is null)
            _log.Warning(StorageEvents.DiskLow, freeMiB, neededMiB);
        else if (reading.Refusal is null && gate.Reading.Refusal is not null)
            _log.Info(StorageEvents.DiskRecovered, freeMiB);
        gate.Reading = reading;
        status.PutRefusal = reading.Refusal;
    }

    /// <summary>Nothing is refused: few commits need a new file, and health notices when one is lacking.</summary>
    private void ReportInodes(long freeBytes, long? freeInodes)
    {
        if (!_lacksInodes && DiskShortage.LacksInodes(freeBytes, freeInodes))
        {
            _lacksInodes = true;
            _log.Warning(StorageEvents.InodesLow, freeInodes, freeBytes >> 20);
        }
        else if (_lacksInodes && freeInodes >= 2 * DiskShortage.FewInodes)
        {
            _lacksInodes = false;
            _log.Info(StorageEvents.InodesRecovered, freeInodes);
        }
    }

    private void Provide(SpaceReading reading)
    {
        _compacted = null;
        gate.IsDeleteWanted = false;
        SetAutomatic(true);
        if (reading.Threshold.NeedsBallast(reading.Free) && disk.Ballast < reading.Threshold.Ballast)
            disk.KeepBallast(reading.Threshold.Ballast);
        _isFailing = false;
    }

    private void MakeRoom(SpaceLevel level)
    {
        // Not sooner, or the program that has filled the disk would take this space too.
        if (gate.IsDeleteWanted)
            disk.ReleaseBallast();
        SetAutomatic(false);
        var isDue = _compacted != gate.Deletes && (level == SpaceLevel.Low || gate.IsDeleteWanted);
        if (!isDue || _isCompacting || Timers.IsTimerActive(nameof(CompactionPause)))
            return;
        var self = Self;
        var stop = _stopping.Token;
        _isCompacting = true;
        _compacted = gate.Deletes;
        BackgroundThread.Start("reclaim", nice: 0, () => self.Tell(Compact(stop), ActorRefs.NoSender));
    }

    private void SetAutomatic(bool isAutomatic)
    {
        if (_isAutomatic == isAutomatic)
            return;
        _isAutomatic = null;
        table.SetAutoCompaction(isAutomatic);
        _isAutomatic = isAutomatic;
    }

    private Compacted Compact(CancellationToken stop)
    {
        try
        {
            table.DropReplaced(stop);
            return new Compacted(null);
        }
        catch (EntryTableException e)
        {
            return new Compacted(e.Message);
        }
    }

    private void Report(string failure)
    {
        if (!_isFailing)
            _log.Warning(StorageEvents.SpaceNotFreed, failure);
        _isFailing = true;
    }

    internal sealed record Measure;

    private sealed record Compacted(string? Failure);
}
