namespace Simulator;

/// <summary>
/// The real process that a simulation runs in. What differs from one process to the next, and would change a run, is
/// made the same: the order of the thread pool, and the hash codes of texts, by which collections are ordered.
/// </summary>
internal static class HostProcess
{
    private static bool _isReady;

    /// <summary>Comes first in a program that runs worlds. There is no way back: nothing else can run in it.</summary>
    /// <exception cref="SimulationException">This runtime does not let itself be made the same.</exception>
    public static void Prepare()
    {
        if (_isReady)
            return;
        HashSeeds.Fix();
        PoolGate.Close();
        UnexpectedErrors.WatchTasks();
        _isReady = true;
    }

    public static void Verify()
    {
        if (!_isReady)
            throw new SimulationException("this process is not made for simulations: HostProcess.Prepare comes first");
    }
}
