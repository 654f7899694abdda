using Akka.Event;
using KvNode.Storage.Stores;

namespace KvNode.Storage.Scrub;

/// <summary>
/// Reads the whole entry table at a limited rate: at startup, periodically, and when a read has met new damage. The aim
/// is to find damage before it makes an existing key look absent. Damage is logged as an error, and the reads that it
/// affects fail. The actor blocks while reading, so it has its own thread.
/// </summary>
/// <param name="table">The underlying table, not the <see cref="GuardedTable"/>.</param>
/// <param name="damage">Receives the findings.</param>
/// <param name="store">For the <see cref="ScrubBookmark"/>.</param>
internal sealed class Scrubber(
    IEntryTable table, KnownDamage damage, StorageSettings settings, TimeProvider time, ITextStore? store)
    : UntypedActor, IWithTimers
{
    public const string Name = "scrubber";

    /// <summary>Bytes that are read at once, in one transaction.</summary>
    private const int Page = 256 * 1024;

    /// <summary>The resolution of the scheduler's timer wheel.</summary>
    private static readonly TimeSpan ShortestRest = TimeSpan.FromMilliseconds(10);

    /// <summary>The most damaged ranges that one scrub logs individually.</summary>
    private const int MaxReports = 100;

    /// <summary>While there is damage, scrubs follow at doubling pauses, so that a repaired row soon counts.</summary>
    private static readonly TimeSpan FirstPauseAfterDamage = TimeSpan.FromSeconds(10);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ScrubPacing _pacing = new(settings.ScrubRate);
    private readonly Backoff _backoff = settings.NewBackoff();
    private readonly Backoff _afterDamage = new(
        new[] { FirstPauseAfterDamage, settings.ScrubInterval ?? FirstPauseAfterDamage }.Min(),
        settings.ScrubInterval ?? FirstPauseAfterDamage);

    private readonly ScrubBookmark _bookmark = new(store, time, Context.GetLogger());
    private IEntryReader? _reader;
    private ScrubRun _run = new(Page, damage.OnDamagedRow);
    private IReadOnlyList<DamagedRange> _before = [];
    private long _beganAt;
    private long _restingSince;
    private int _reported;

    /// <summary>The last scrub has left no damage, and the next one has not begun.</summary>
    private bool _isIdle;

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(
        IEntryTable table, KnownDamage damage, StorageSettings settings, TimeProvider time, ITextStore? store) =>
        Akka.Actor.Props.Create(() => new Scrubber(table, damage, settings, time, store))
            .WithDispatcher(StorageDispatchers.Background);

    protected override void PreStart()
    {
        var self = Self;
        damage.OnNewDamage = () => self.Tell(new DamageMet(), ActorRefs.NoSender);
        Begin(_bookmark.Load());
    }

    protected override void PostStop() => Close();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Step:
                TakeStep();
                break;
            case BeginAgain:
                Begin(after: null);
                break;
            case DamageMet when _isIdle && damage.Rows > 0:
                Timers.CancelAll();
                Begin(after: null);
                break;
            case DamageMet:
                // The end of a scrub plans the next one by the damage that is left.
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Begin(Key? after)
    {
        _run = new ScrubRun(Page, damage.OnDamagedRow, after);
        _isIdle = false;
        damage.BeginScrub();
        _before = damage.Ranges;
        _reported = 0;
        _beganAt = _restingSince = time.GetTimestamp();
        Self.Tell(new Step(), Self);
    }

    private void TakeStep()
    {
        var began = time.GetTimestamp();
        _pacing.Rested(time.GetElapsedTime(_restingSince, began));
        try
        {
            var bytes = _run.Step(_reader ??= table.OpenScanner());
            _backoff.Reset();
            Report();
            if (_run is { IsDone: false, Position: { } position })
                _bookmark.MoveTo(position);
            _restingSince = time.GetTimestamp();
            var rest = _pacing.Read(bytes, time.GetElapsedTime(began, _restingSince));
            if (_run.IsDone)
                End();
            else if (rest < ShortestRest)
                Self.Tell(new Step(), Self);
            else
                Schedule(rest, new Step());
        }
        catch (EntryTableException e)
        {
            Retry(e);
        }
    }

    /// <summary>Publishes and logs new damage. The previous scrub's findings stay until this scrub ends.</summary>
    private void Report()
    {
        if (_reported == _run.Ranges.Count)
            return;
        damage.Set(_before.Concat(_run.Ranges), _run.DamagedRows);
        for (; _reported < _run.Ranges.Count; _reported++)
        {
            if (_reported < MaxReports && !_before.Contains(_run.Ranges[_reported]))
                _log.Error(StorageEvents.RangeDamaged, table.Place, _run.Ranges[_reported]);
        }
    }

    private void End()
    {
        damage.Set(_run.Ranges, _run.DamagedRows);
        if (!StillMeetsDamage())
            damage.EndScrub();
        Close();
        var took = time.GetElapsedTime(_beganAt).TotalSeconds;
        if (_run.Ranges.Count == 0)
        {
            _log.Info(StorageEvents.ScrubFoundNothing, table.Place, _run.Rows, _run.Bytes, took);
        }
        else
        {
            _log.Error(
                StorageEvents.ScrubFoundDamage,
                table.Place, _run.DamagedRows, _run.Ranges.Count, _run.Rows, _run.Bytes, took);
        }

        _isIdle = damage.Rows == 0;
        if (_isIdle)
            _afterDamage.Reset();
        Schedule(_isIdle ? settings.ScrubInterval!.Value : _afterDamage.Next(), new BeginAgain());
    }

    /// <summary>Looks up the keys that the scan has cleared: a lookup also reads filters and indexes.</summary>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    private bool StillMeetsDamage()
    {
        // A scan that ended at damage may have left its reader unusable.
        Close();
        try
        {
            foreach (var key in damage.MetBeforeScrub())
                (_reader ??= table.OpenReader()).Find([key], new Entry?[1]);
            return false;
        }
        catch (Exception e) when (e is EntryDamagedException or TableDamagedException)
        {
            return true;
        }
    }

    private void Retry(EntryTableException failure)
    {
        Close();
        var pause = _backoff.Next();
        _log.Warning(StorageEvents.ScrubFailed, pause.TotalMilliseconds, failure.Message);
        Schedule(pause, new Step());
    }

    private void Close()
    {
        _reader?.Dispose();
        _reader = null;
    }

    private void Schedule(TimeSpan delay, object message)
    {
        _restingSince = time.GetTimestamp();
        Timers.StartSingleTimer("next", message, delay);
    }

    private sealed record Step;

    private sealed record BeginAgain;

    private sealed record DamageMet;
}
