namespace KvPlatform;

/// <summary>Completes a task on a <see cref="StopCause"/>, instead of letting that end the process.</summary>
internal sealed class StopSignal : IDisposable
{
    private readonly TaskCompletionSource<string> _given = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly StopNotice _notice;

    /// <param name="ignoresKeys">
    /// For a process that its parent stops. A terminal sends Ctrl+C to both, and the parent may still need the child.
    /// </param>
    public StopSignal(bool ignoresKeys = false)
    {
        _notice = new(Take, keepsRunning: true);

        void Take(StopCause cause)
        {
            if (!(ignoresKeys && cause.IsKey))
                _given.TrySetResult(cause.Name);
        }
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

    public void Dispose() => _notice.Dispose();
}
