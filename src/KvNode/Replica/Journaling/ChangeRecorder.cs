using System.Text;
using KvNode.Lifecycle;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Keeps a <see cref="ChangeLog"/> while some node asks for it. It runs inside the <see cref="Journal"/>, so no reader
/// comes between a commit reaching the state and reaching the log.
/// </summary>
internal sealed class ChangeRecorder
{
    private readonly NodeContext _node;
    private readonly StorageSettings _settings;
    private ChangeLog? _log;
    private bool _isSuspended;
    private long _askedAt;
    private int _logs;

    public ChangeRecorder(NodeContext node, StorageSettings settings)
    {
        (_node, _settings) = (node, settings);
        node.Meter.CreateObservableGauge(
            "kv.watch.log.size", () => _log?.Bytes ?? 0, "By", "Size of the change log that watches read.");
    }

    public void Record(IReadOnlyList<Entry> committed)
    {
        if (_log is null)
            return;
        if (_node.Time.GetElapsedTime(_askedAt) > _settings.ChangeLog.Linger)
            _log = null;
        else
            _log.Append(committed);
    }

    public ReplicaReply Read(ReadChanges request)
    {
        if (_isSuspended)
            return new ReplicaFailed("the journal is being reopened");
        _askedAt = _node.Time.GetTimestamp();
        _log ??= new ChangeLog(NewId(), _settings.ChangeLog.Size);
        return _log.Read(request.Filter, request.After);
    }

    /// <summary>Ends the log, because a replay of the journal changes the state without a record.</summary>
    public void Suspend() => (_log, _isSuspended) = (null, true);

    public void Resume() => _isSuspended = false;

    private ulong NewId() => ChangeLog.IdOf(XxHash64.Hash(Encoding.UTF8.GetBytes(
        $"{_node.Remoting.Address} {_node.Remoting.Run} {_node.Time.GetUtcNow().UtcTicks} {++_logs}")));
}
