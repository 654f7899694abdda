namespace KvNode.Health;

/// <summary>
/// Decides whether a node keeps coming and going. Its absences form a series until it has stayed for half a minute.
/// Times are on a monotonic clock.
/// </summary>
internal sealed class AbsenceHistory
{
    /// <summary>One restart is not counted, so an upgrade and its rollback are no fault either.</summary>
    private const int AbsencesToFault = 2;

    private TimeSpan _firstAt;
    private TimeSpan _lastAt;
    private int _returns;
    private bool _hasRestarted;
    private bool _isAway;

    /// <summary>Null unless the node is flapping. One that stays away is not.</summary>
    public Symptom? Symptom { get; private set; }

    /// <param name="hasRestarted">Since the last call.</param>
    public void Add(TimeSpan now, bool isAway, bool hasRestarted = false)
    {
        if (!_isAway && (_returns == 0 || now - _lastAt > OutcomeWindow.Length))
        {
            _firstAt = now;
            _returns = 0;
            _hasRestarted = false;
        }

        if (hasRestarted || (_isAway && !isAway))
            _returns++;
        if (hasRestarted || isAway != _isAway)
            _lastAt = now;
        _hasRestarted |= hasRestarted;
        _isAway = isAway;
        var isFlapping = _returns - (_hasRestarted ? 1 : 0) >= AbsencesToFault && now - _lastAt <= OutcomeWindow.Length;
        Symptom = isFlapping ? new Symptom(_firstAt, $"it was away {_returns} times") : null;
    }
}
