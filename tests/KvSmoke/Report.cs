using System.Diagnostics;

namespace KvSmoke;

/// <summary>Prints a line for each step. A step lasts until the next one begins, or its scenario ends.</summary>
internal sealed class Report(Programs programs)
{
    private readonly Stopwatch _clock = new();
    private string? _step;

    public bool HasFailed { get; private set; }

    public void Begin(string step)
    {
        End("ok");
        _step = step;
        _clock.Restart();
    }

    /// <summary>Runs a scenario up to its first failure, and ends the processes that it has left.</summary>
    public async Task Run(Func<Task> scenario)
    {
        try
        {
            programs.Stop.ThrowIfCancellationRequested();
            await scenario();
            End("ok");
        }
        catch (Exception e)
        {
            HasFailed = true;
            End("FAILED");
            if (programs.Stop.IsCancellationRequested)
                return;
            Console.WriteLine(e is SmokeFailure ? e.Message : e.ToString());
            if (programs.LatestNode is { } node)
                Console.WriteLine($"The end of the node's log:\n{node.EndOfLog}");
        }
        finally
        {
            programs.KillAll();
        }
    }

    private void End(string outcome)
    {
        if (_step is not null)
            Console.WriteLine($"{outcome,-6} {_clock.Elapsed.TotalSeconds,6:0.0} s  {_step}");
        _step = null;
    }
}
