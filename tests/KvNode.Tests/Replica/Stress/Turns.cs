namespace KvNode.Tests.Replica.Stress;

/// <summary>
/// Widens race windows by yielding to the test's other threads at random. <see cref="Thread.Yield"/> would give whole
/// time slices to other processes on a busy machine, and do nothing on an idle one.
/// </summary>
internal sealed class Turns(int seed)
{
    private const int MaxWaitMs = 1;

    private readonly object _gate = new();
    private readonly Random _chance = new(seed);

    /// <summary>Lets other threads run for up to this many turns, and now and then for far longer.</summary>
    public void Yield(int most)
    {
        lock (_gate)
        {
            var turns = _chance.Next(1 + (_chance.Next(50) == 0 ? 20 * most : most));
            for (var i = 0; i < turns; i++)
            {
                Monitor.Pulse(_gate);
                Monitor.Wait(_gate, MaxWaitMs);
            }
        }
    }
}
