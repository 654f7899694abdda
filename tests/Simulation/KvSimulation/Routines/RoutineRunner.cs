using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>
/// Runs the operator's routines, one at a time. A routine is an iterator: it yields what it waits for, and is resumed a
/// little later. One that cannot begin at its time is tried again for a while.
/// </summary>
/// <param name="begin">Gives the routine for a planned step and its length; null = it is not possible now.</param>
internal sealed class RoutineRunner(SimulationWorld world, Func<MemberChange, TimeSpan, IEnumerable<string>?> begin)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(6);

    private readonly List<(MemberChange Change, TimeSpan Length, TimeSpan Until)> _due = [];
    private IEnumerator<string>? _routine;
    private bool _isLooking;

    /// <summary>Null = none runs.</summary>
    public MemberStep? Running { get; private set; }

    /// <summary>What the running routine waits for; null = none runs.</summary>
    public string? WaitsFor => _routine?.Current;

    public void Add(MemberChange change, TimeSpan length)
    {
        _due.Add((change, length, world.Now + Patience));
        if (!_isLooking)
            Poll();
    }

    /// <summary>Gives up those that have not begun.</summary>
    public void Clear() => _due.Clear();

    private void Poll()
    {
        _due.RemoveAll(due => due.Until < world.Now);
        for (var i = 0; _routine is null && i < _due.Count; i++)
        {
            if (begin(_due[i].Change, _due[i].Length) is not { } routine)
                continue;
            (_routine, Running) = (routine.GetEnumerator(), _due[i].Change.Step);
            _due.RemoveAt(i);
        }

        if (_routine?.MoveNext() == false)
            (_routine, Running) = (null, null);
        _isLooking = _routine is not null || _due.Count > 0;
        if (_isLooking)
            world.After(Interval, Poll);
    }
}
