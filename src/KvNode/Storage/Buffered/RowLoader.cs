using System.Diagnostics.CodeAnalysis;

namespace KvNode.Storage.Buffered;

/// <summary>
/// Reads the rows for all requests in its mailbox as one batch. It blocks, so it has its own thread, unless it is the
/// first of the node's <see cref="RowLoaders"/>.
/// </summary>
internal sealed class RowLoader : UntypedActor
{
    private readonly Func<IEntryReader> _open;
    private readonly Backlog _backlog;
    private readonly List<RowRequest> _batch = [];
    private readonly List<Key> _keys = [];
    private readonly Entry?[] _rows;
    private IEntryReader? _reader;

    /// <param name="open">Opens the reader; called again after a failure.</param>
    /// <param name="maxBatch">The most rows in one lookup.</param>
    /// <param name="backlog">Incremented by senders, and decremented here for each finished request.</param>
    public RowLoader(Func<IEntryReader> open, int maxBatch, Backlog backlog)
    {
        _open = open;
        _backlog = backlog;
        _rows = new Entry?[maxBatch];
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case RowRequest { IsKnown: true } request:
                request.Return();
                _backlog.Done(1);
                break;
            case RowRequest request:
                Add(request);
                break;
            case Go:
                LoadBatch();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Fails pending requests, so that their senders do not wait in vain.</summary>
    protected override void PostStop()
    {
        _batch.ForEach(request => request.Fail("the row loader has stopped"));
        _backlog.Done(_batch.Count);
        Close();
    }

    private void Add(RowRequest request)
    {
        _batch.Add(request);
        _keys.Add(request.Key);
        // Go queues up behind the requests already in the mailbox, so they join this batch.
        if (_batch.Count == 1)
            Self.Tell(new Go(), Self);
        else if (_batch.Count == _rows.Length)
            LoadBatch();
    }

    private void LoadBatch()
    {
        if (_batch.Count == 0)
            return;
        if (TryFind(_keys, out var fault))
        {
            for (var i = 0; i < _batch.Count; i++)
                _batch[i].Return(_rows[i]);
        }
        else if (fault is EntryDamagedException)
        {
            // Retry one by one, so that only the damaged row's requests fail.
            _batch.ForEach(LoadAlone);
        }
        else
        {
            _batch.ForEach(request => request.Fail(fault.Message));
        }

        _backlog.Done(_batch.Count);
        _batch.Clear();
        _keys.Clear();
        Array.Clear(_rows);
    }

    private void LoadAlone(RowRequest request)
    {
        if (TryFind([request.Key], out var fault))
        {
            request.Return(_rows[0]);
            return;
        }

        if (fault is EntryDamagedException)
            request.OnDamaged(EntryDamagedException.ForAsker);
        else
            request.Fail(fault.Message);
    }

    /// <summary>Reads the keys' rows into <c>_rows</c>, or returns the failure.</summary>
    private bool TryFind(IReadOnlyList<Key> keys, [NotNullWhen(false)] out Exception? fault)
    {
        try
        {
            (_reader ??= _open()).Find(keys, _rows);
            fault = null;
            return true;
        }
        catch (EntryDamagedException e)
        {
            fault = e;
        }
        catch (Exception e)
        {
            // A custom table may throw anything.
            fault = e;
            Close();
        }

        return false;
    }

    private void Close()
    {
        _reader?.Dispose();
        _reader = null;
    }

    private sealed record Go;
}
