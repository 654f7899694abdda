namespace KvNode.Health;

/// <summary>
/// Decides from the results of one kind of probe whether the storage works, and when the next probe is due. One probe
/// is under way at a time.
/// </summary>
/// <remarks>
/// It counts ticks, and not seconds. A node that was paused or starved has missed its ticks too, and so does not blame
/// its storage.
/// </remarks>
/// <param name="deadline">A probe that takes longer is late, as a request would be.</param>
internal sealed class ProbeHistory(TimeSpan deadline)
{
    /// <summary>Between two probes while all is well. In doubt, every tick sends one.</summary>
    private const int TicksBetweenProbes = 5;

    /// <summary>
    /// Lasts longer than a reopening of the journal, a stall of the disk, and a quick failover of a database.
    /// </summary>
    private const int TicksToFault = 15;

    /// <summary>In a row, so that one lucky probe does not make a node flap.</summary>
    private const int ProbesToRecover = 5;

    private bool _isWaiting;
    private bool _wasLate;
    private bool _isNew = true;
    private string? _failure;
    private int _sinceProbe = TicksBetweenProbes;
    private int _withoutSuccess;

    /// <summary>Rises with each tick after a failed or late probe, and falls with each probe that is in time.</summary>
    private int _trouble;

    private int _succeededInRow;
    private int _inTimeInRow;

    public static TimeSpan Tick { get; } = TimeSpan.FromSeconds(1);

    /// <summary>How long a fault has lasted when it is reported.</summary>
    public static TimeSpan TimeToFault => Tick * TicksToFault;

    public StorageState State { get; private set; }

    /// <summary>Why the latest failed probe has failed; null if probes are only late, or hang.</summary>
    public string? Cause { get; private set; }

    public bool HasJustFailed => _failure is not null;

    /// <summary>A probe has failed, and none has succeeded since the node's start.</summary>
    public bool HasOnlyFailed => _isNew && HasJustFailed;

    /// <returns>Whether to send a probe now.</returns>
    public bool OnTick()
    {
        _sinceProbe++;
        var isOverdue = _isWaiting && Tick * _sinceProbe > deadline;
        var isInDoubt = _failure is not null || _wasLate || isOverdue;
        _withoutSuccess += _isWaiting || _failure is not null ? 1 : 0;
        _trouble = Math.Min(_trouble + (isInDoubt ? 1 : 0), TicksToFault);
        if (_withoutSuccess >= TicksToFault)
        {
            State = StorageState.Failing;
            _succeededInRow = 0;
            _inTimeInRow = 0;
        }
        else if (_trouble == TicksToFault && State == StorageState.Well)
        {
            State = StorageState.Slow;
            _inTimeInRow = 0;
        }

        var isWell = State == StorageState.Well && _trouble == 0;
        if (_isWaiting || (isWell && _sinceProbe < TicksBetweenProbes))
            return false;
        _isWaiting = true;
        _sinceProbe = 0;
        return true;
    }

    public void OnSucceeded(TimeSpan took)
    {
        _isWaiting = false;
        _wasLate = took > deadline;
        _failure = null;
        _withoutSuccess = 0;
        _isNew = false;
        _succeededInRow++;
        _inTimeInRow = _wasLate ? 0 : _inTimeInRow + 1;
        _trouble = Math.Max(0, _trouble - (_wasLate ? 0 : 1));
        if (_succeededInRow >= ProbesToRecover)
            Cause = null;
        if (_inTimeInRow >= ProbesToRecover)
        {
            State = StorageState.Well;
            _trouble = 0;
        }
        else if (_succeededInRow >= ProbesToRecover && _wasLate && State == StorageState.Failing)
        {
            State = StorageState.Slow;
        }
    }

    public void OnFailed(string reason)
    {
        _isWaiting = false;
        _failure = reason;
        Cause = reason.TrimEnd('.');
        _succeededInRow = 0;
        _inTimeInRow = 0;
    }

    /// <summary>The probe under way may never be answered.</summary>
    public void OnLost() => _isWaiting = false;

    /// <summary>Forgets all failures, which have another explanation. Later ones get the usual time.</summary>
    public void Suspend()
    {
        State = StorageState.Well;
        Cause = null;
        _failure = null;
        _wasLate = false;
        _withoutSuccess = 0;
        _trouble = 0;
        _isNew = false;
    }
}

internal enum StorageState
{
    Well,

    /// <summary>Some probes succeed, but most fail or are late.</summary>
    Slow,

    /// <summary>No probe succeeds.</summary>
    Failing,
}
