using System.Text;
using KvNode.Lifecycle;
using KvNode.Storage;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Keeps a <see cref="ChangeLog"/> while some node asks for it. It runs inside the <see cref="Journal"/>, so no reader
/// comes between a commit reaching the state and reaching the log. It holds at most one poll of each node, until the
/// log has something for it.
/// </summary>
internal sealed class ChangeRecorder
{
    /// <summary>Longer than the pause between two polls of a node that has watches.</summary>
    private static readonly TimeSpan PollPause = TimeSpan.FromSeconds(2);

    private readonly NodeContext _node;
    private readonly StorageSettings _settings;
    private readonly Dictionary<Address, HeldPoll> _held = [];
    private ChangeLog? _log;
    private bool _isSuspended;
    private long _askedAt;
    private int _logs;

    /// <summary>The last notice, and a timestamp of when it was published.</summary>
    private (LogPolled Notice, long At)? _published;

    public ChangeRecorder(NodeContext node, StorageSettings settings)
    {
        _node = node;
        _settings = settings;
        node.Meter.CreateObservableGauge(
            "kv.watch.log.size", () => _log?.Bytes ?? 0, "By", "Size of the change log that watches read.");
    }

    /// <param name="writes">The writes that have brought the entries, and know more of them.</param>
    /// <param name="areExpiries">Whether the entries are those of <see cref="ValuesExpired"/>.</param>
    public void Record(
        IReadOnlyList<Entry> committed, IReadOnlyList<JournalWrite>? writes = null, bool areExpiries = false)
    {
        if (_log is null)
            return;
        if (_held.Count == 0 && _node.Time.GetElapsedTime(_askedAt) > _settings.ChangeLog.Linger)
        {
            _log = null;
            return;
        }

        var seen = _log.End;
        var stayAbsent = writes?.Where(write => write.StaysAbsent).Select(write => write.Entry).ToHashSet();
        _log.Append(committed, stayAbsent, areExpiries);
        foreach (var (node, poll) in _held)
        {
            if (!_log.IsQuiet(poll.Request.Filter, poll.Request.After, seen))
                Release(node);
        }
    }

    /// <returns>False if the journal's message is not about polls.</returns>
    public bool TryReceive(object message, IActorRef sender, ITimerScheduler timers)
    {
        switch (message)
        {
            case ReadChanges read:
                if (Take(read, sender))
                    timers.StartSingleTimer(sender.Path.Address, new PollDue(sender.Path.Address), read.Hold);
                return true;
            case ValuesExpired expired:
                Record(expired.Tombstones, areExpiries: true);
                return true;
            case PollDue due:
                Release(due.Node);
                return true;
            // The next poll of a node that has missed the change makes the two exchange their rings.
            case RingChanged:
                ReleaseAll();
                return true;
            default:
                return false;
        }
    }

    /// <returns>True if the poll is held. The caller must <see cref="Release"/> it when its time is over.</returns>
    public bool Take(ReadChanges request, IActorRef asker)
    {
        var reply = Read(request);
        AskForExpiries(request.Hold);
        if (request.Hold <= TimeSpan.Zero || reply is not Changes { Entries.Count: 0, IsGap: false, HasMore: false })
        {
            asker.Tell(reply, ActorRefs.NoSender);
            return false;
        }

        Release(asker.Path.Address);
        _held.Add(asker.Path.Address, new HeldPoll(request, asker, _askedAt));
        return true;
    }

    /// <summary>Answers that node's held poll, if there is one.</summary>
    public void Release(Address node)
    {
        if (!_held.Remove(node, out var poll))
            return;
        var heldFor = _node.Time.GetElapsedTime(poll.Since);
        poll.Asker.Tell(Read(poll.Request, heldFor), ActorRefs.NoSender);
    }

    public void ReleaseAll()
    {
        foreach (var node in _held.Keys.ToList())
            Release(node);
    }

    public ReplicaReply Read(ReadChanges request, TimeSpan heldFor = default)
    {
        if (_isSuspended)
            return new ReplicaFailed("the journal is being reopened");
        _askedAt = _node.Time.GetTimestamp();
        _log ??= new ChangeLog(NewId(), _settings.ChangeLog.Size, _node.Limits);
        return _log.Read(request.Filter, request.After) with { HeldFor = heldFor };
    }

    /// <summary>Ends the log, because a replay of the journal changes the state without a record.</summary>
    public void Suspend()
    {
        _log = null;
        _isSuspended = true;
        ReleaseAll();
    }

    public void Resume() => _isSuspended = false;

    /// <summary>Keeps the scan for expiries running until the next poll, with one notice for many polls.</summary>
    private void AskForExpiries(TimeSpan hold)
    {
        if (_log is null)
            return;
        var needed = hold + PollPause;
        if (_published is var (last, at) && last.Log == _log.Id && last.For - _node.Time.GetElapsedTime(at) >= needed)
            return;
        var notice = new LogPolled(_log.Id, 2 * needed);
        _published = (notice, _node.Time.GetTimestamp());
        _node.System.EventStream.Publish(notice);
    }

    private ulong NewId() => ChangeLog.IdOf(XxHash64.Hash(Encoding.UTF8.GetBytes(
        $"{_node.Remoting.Address} {_node.Remoting.Run} {_node.Time.GetUtcNow().UtcTicks} {++_logs}")));

    /// <param name="Since">A timestamp.</param>
    private sealed record HeldPoll(ReadChanges Request, IActorRef Asker, long Since);

    private sealed record PollDue(Address Node);
}
