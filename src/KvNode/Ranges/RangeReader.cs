using KvNode.Runtime;
using KvNode.Storage;

namespace KvNode.Ranges;

/// <summary>
/// Reads this node's part of a range, one page at a time. Consecutive pages share a snapshot until it is too old,
/// unless too many other ranges keep one. The actor blocks its thread while it reads.
/// </summary>
internal sealed class RangeReader : UntypedActor, IWithTimers
{
    private readonly RangeSource _source;
    private readonly bool _keepsSnapshot;
    private readonly Queue<(ScanPage Page, IActorRef Asker)> _waiting = [];

    /// <summary>The page that is being read, and who asked.</summary>
    private (ScanPage Page, IActorRef Asker)? _current;

    private IEntryReader? _reader;
    private SnapshotScan? _scan;
    private bool _isPinned;

    /// <summary>The key after which the scan continues, and the end of its range.</summary>
    private (Key? Next, Key? End) _position;

    internal RangeReader(RangeSource source, bool keepsSnapshot)
    {
        _source = source;
        _keepsSnapshot = keepsSnapshot;
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <param name="keepsSnapshot">False: each page comes from a snapshot of its own, and nothing is held between
    /// pages.</param>
    public static Props Props(RangeSource source, bool keepsSnapshot) =>
        Akka.Actor.Props.CreateBy(new Producer(source, keepsSnapshot)).WithDispatcher(RangeSource.Dispatcher);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ScanPage page:
                _waiting.Enqueue((page, Sender));
                break;
            case TooOld:
                Release();
                break;
            default:
                Unhandled(message);
                break;
        }

        ReadWaiting();
    }

    /// <summary>Fails the open requests. Also runs before a restart.</summary>
    protected override void PostStop()
    {
        Release();
        var lost = new ReplicaFailed("the range reader has stopped");
        _current?.Asker.Tell(lost, Self);
        _current = null;
        while (_waiting.TryDequeue(out var waiting))
            waiting.Asker.Tell(lost, Self);
    }

    private void ReadWaiting()
    {
        while (_current is null && _waiting.TryDequeue(out var next))
        {
            if (_source.Late.IsLate(next.Page))
            {
                _source.Late.CountDropped();
                continue;
            }

            _current = next;
            if (Continues(next.Page))
                Read();
            else
                Begin(next.Page);
        }
    }

    private bool Continues(ScanPage page) =>
        _scan is { IsUsedUp: false } && page.AfterStart && _position == (page.Start, page.End)
        && _scan.CanRead(page);

    private void Begin(ScanPage page)
    {
        Release();
        try
        {
            _reader = _source.Readers.Rent();
            _scan = SnapshotScan.Begin(_reader, page);
        }
        catch (EntryTableException e)
        {
            Fail(e);
            return;
        }

        Timers.StartSingleTimer(nameof(TooOld), new TooOld(), _source.Settings.SnapshotAge);
        Read();
    }

    private void Read()
    {
        var (page, asker) = _current!.Value;
        try
        {
            var scanned = _scan!.Read(page, _source.Settings.ScanLimit);
            _current = null;
            asker.Tell(scanned, Self);
            _position = (scanned.Next, page.End);
            if (!_keepsSnapshot || _scan.IsUsedUp || !TryPin())
                Release();
        }
        catch (EntryTableException e)
        {
            Fail(e);
        }
    }

    private bool TryPin() => _isPinned = _isPinned || _source.Readers.TryPin(_source.Settings.MaxOpen);

    private void Fail(EntryTableException error)
    {
        _scan?.Dispose();
        _scan = null;
        // After an error a reader is of no use any more.
        _reader?.Dispose();
        _reader = null;
        Fail(error.Message);
    }

    private void Fail(string reason)
    {
        _current!.Value.Asker.Tell(new ReplicaFailed(reason), Self);
        _current = null;
        Release();
    }

    private void Release()
    {
        Timers.Cancel(nameof(TooOld));
        if (_isPinned)
            _source.Readers.Unpin();
        _isPinned = false;
        _scan?.Dispose();
        _scan = null;
        if (_reader is not null)
            _source.Readers.Return(_reader);
        _reader = null;
    }

    /// <summary>
    /// The snapshot has been held long enough: it keeps disk space from being given back.
    /// </summary>
    private sealed record TooOld;

    private sealed class Producer(RangeSource source, bool keepsSnapshot) : IActorProducer<RangeReader>
    {
        public ActorBase Produce() => new RangeReader(source, keepsSnapshot);
    }
}
