namespace KvPlatform;

/// <summary>Completes a task on a <see cref="StopCause"/>, instead of letting that end the process.</summary>
internal sealed class StopSignal : IDisposable
{
    private readonly TaskCompletionSource<string> _given = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly StopNotice _notice;

    public StopSignal() => _notice = new(cause => _given.TrySetResult(cause.Name), keepsRunning: true);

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
