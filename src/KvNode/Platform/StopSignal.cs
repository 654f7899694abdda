using System.Runtime.InteropServices;

namespace KvNode.Platform;

/// <summary>Completes a task on SIGINT or SIGTERM, instead of letting the signal end the process.</summary>
internal sealed class StopSignal : IDisposable
{
    private readonly TaskCompletionSource<string> _given = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PosixSignalRegistration _interrupt;
    private readonly PosixSignalRegistration _terminate;

    public StopSignal()
    {
        _interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Take);
        _terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Take);
    }

    /// <summary>Completes with the cause of the stop.</summary>
    public Task<string> Given => _given.Task;

    public bool WasGiven => _given.Task.IsCompleted;

    /// <summary>Treats the end of standard input as a stop signal.</summary>
    public async Task TakeEndOfInputAsync()
    {
        await Console.OpenStandardInput().CopyToAsync(Stream.Null);
        _given.TrySetResult("end of standard input");
    }

    public void Dispose()
    {
        _interrupt.Dispose();
        _terminate.Dispose();
    }

    private void Take(PosixSignalContext context)
    {
        context.Cancel = true;
        _given.TrySetResult(context.Signal.ToString());
    }
}
