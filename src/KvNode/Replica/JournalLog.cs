using Akka.Actor;
using Akka.Event;
using Akka.Persistence;
using KvMessages.Replica;
using KvNode.Storage;

namespace KvNode.Replica;

/// <summary>
/// The events of a node's <see cref="Journal"/>, through Akka.Persistence: an event a group of entries. One persistent
/// actor a node, since each event is a commit. It brings what the state has not to the state when it starts, and ends
/// with the first failure; its parent makes it anew.
/// </summary>
internal sealed class JournalLog : UntypedPersistentActor
{
    /// <summary>
    /// While events are deleted nothing can be written: a little at a time, and in turn with the groups. SQLite, asked
    /// to do both at once, lets the group wait for a multiple of the time.
    /// </summary>
    private const long EventsToDelete = 250;

    private readonly IEntryState _state;
    private readonly bool _mayLoseItsEnd;
    private readonly RecoveryCheck _check;
    private readonly Action<EntryGroup> _onCommitted;

    /// <summary>Events up to this one are deleted; -1 = it is not known yet.</summary>
    private long _deleted = -1;

    private long _toDelete;

    /// <summary>Entries that the state did not have.</summary>
    private long _replayed;

    private bool _isWriting;
    private bool _isDeleting;

    /// <summary>Waits for the deletion.</summary>
    private EntryGroup? _waiting;

    /// <summary>Who waits for the deletion.</summary>
    private IActorRef _asker = ActorRefs.Nobody;

    /// <param name="mayLoseItsEnd">Whether a crash of the machine may have taken events that the state has.</param>
    public JournalLog(IEntryState state, bool mayLoseItsEnd)
    {
        _state = state;
        _mayLoseItsEnd = mayLoseItsEnd;
        _check = new RecoveryCheck(state.Mark, state.Table.Place);
        _onCommitted = _ => OnCommitted();
        PersistenceId = state.Mark.Journal;
    }

    public override string PersistenceId { get; }

    /// <summary>The state stands for them.</summary>
    public override Recovery Recovery => new(SnapshotSelectionCriteria.None);

    protected override void OnRecover(object message)
    {
        switch (message)
        {
            case EntryGroup group:
                Replay(group);
                break;
            case RecoveryCompleted:
                OnRecovered();
                break;
        }
    }

    protected override void OnCommand(object message)
    {
        switch (message)
        {
            case EntryGroup group when _isDeleting:
                _waiting = group;
                break;
            case EntryGroup group:
                Write(group);
                break;
            case TrimLog trim:
                (_toDelete, _asker) = (trim.SequenceNr, Sender);
                if (!_isWriting && !_isDeleting)
                    DeleteSome();
                break;
            case DeleteMessagesSuccess deleted:
                _deleted = deleted.ToSequenceNr;
                OnDeleted();
                break;
            case DeleteMessagesFailure failed:
                Log.Warning(ReplicaEvents.TrimFailed, failed.Cause.Message);
                _toDelete = _deleted;
                OnDeleted();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>The runtime stops this actor afterwards.</summary>
    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) =>
        Context.Parent.Tell(new LogFailed(cause), Self);

    /// <summary>Its number is used up: only a new recovery can tell which one is next.</summary>
    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        Context.Parent.Tell(new LogFailed(cause), Self);
        Context.Stop(Self);
    }

    protected override void OnRecoveryFailure(Exception reason, object? message = null) =>
        Context.Parent.Tell(new LogFailed(reason), Self);

    private void Replay(EntryGroup group)
    {
        if (_deleted < 0)
            _deleted = LastSequenceNr - 1;
        if (!_check.IsNew(LastSequenceNr))
            return;
        _state.Apply(group.Entries, LastSequenceNr);
        _replayed += group.Entries.Count;
    }

    private void OnRecovered()
    {
        try
        {
            _deleted = _deleted < 0 ? LastSequenceNr : _deleted;
            if (_check.IsWhole(LastSequenceNr))
            {
                Context.Parent.Tell(new LogRecovered(_replayed), Self);
                // The first write of a process takes long, since it compiles what it needs: no client waits for it.
                PersistAsync(new EntryGroup([]), _ =>
                {
                    _state.Apply([], LastSequenceNr);
                    Context.Parent.Tell(new LogWritten(), Self);
                });
                return;
            }

            if (!_mayLoseItsEnd)
                throw _check.TooOld(LastSequenceNr);
            // Its numbers must not be used twice: the state would take new events for those that it has.
            Log.Warning(ReplicaEvents.JournalCutShort, LastSequenceNr, _state.Mark.SequenceNr);
            _state.BeginJournal(LastSequenceNr);
            Context.Parent.Tell(new LogReplaced(), Self);
        }
        catch (EntryTableException e)
        {
            Context.Parent.Tell(new LogFailed(e), Self);
        }

        Context.Stop(Self);
    }

    private void Write(EntryGroup group)
    {
        _isWriting = true;
        PersistAsync(group, _onCommitted);
    }

    private void OnCommitted()
    {
        _isWriting = false;
        Context.Parent.Tell(new GroupCommitted(LastSequenceNr), Self);
        DeleteSome();
    }

    private void OnDeleted()
    {
        _isDeleting = false;
        if (_waiting is { } group)
        {
            _waiting = null;
            Write(group);
        }
        else
        {
            DeleteSome();
        }
    }

    private void DeleteSome()
    {
        if (_deleted < _toDelete)
        {
            _isDeleting = true;
            DeleteMessages(Math.Min(_toDelete, _deleted + EventsToDelete));
        }
        else if (!_asker.IsNobody())
        {
            _asker.Tell(LogTrimmed.Instance, Self);
            _asker = ActorRefs.Nobody;
        }
    }
}
