namespace KvTesting.Load;

/// <summary>
/// Lets the clients of a load run at full speed only while the test waits for them. At other times they make about 20
/// requests a second, which leaves the CPUs to nodes that start, and to commands.
/// </summary>
/// <param name="clients">How many share this pace.</param>
public sealed class Pace(int clients)
{
    private const int FewestStepsInPause = 4;

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(50);

    /// <summary>Full speed lasts this much longer than a wait, so that the fault which follows meets it.</summary>
    private static readonly TimeSpan Overrun = TimeSpan.FromMilliseconds(500);

    private int _waits;
    private long _hurriesUntil;

    private bool IsHurrying => Volatile.Read(ref _waits) > 0 || Clock.Now < Volatile.Read(ref _hurriesUntil);

    /// <summary>Awaits the work, with the clients at full speed.</summary>
    public async Task HurryDuring(Task work)
    {
        Interlocked.Increment(ref _waits);
        try
        {
            await work;
        }
        finally
        {
            Volatile.Write(ref _hurriesUntil, Clock.Now + Overrun.Ticks);
            Interlocked.Decrement(ref _waits);
        }
    }

    /// <summary>A client calls this after each answer.</summary>
    public async Task Pause()
    {
        for (var step = 0; step < Math.Max(clients, FewestStepsInPause) && !IsHurrying; step++)
            await Task.Delay(Step);
    }
}
