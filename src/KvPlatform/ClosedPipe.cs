namespace KvPlatform;

/// <summary>
/// Notices that the reader of standard output has gone, as <c>head</c> does. The console's stream hides that, and a
/// quiet watch would not write anyway.
/// </summary>
internal static class ClosedPipe
{
    // POLLOUT, POLLERR and POLLHUP, on Linux and macOS.
    private const short Writable = 0x4;
    private const short Error = 0x8;
    private const short HungUp = 0x10;

    /// <summary>Windows and macOS are asked at this interval.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>Completes when the reader has gone; for a file, never.</summary>
    public static Task WaitAsync()
    {
        var closed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (OperatingSystem.IsWindows())
            return WindowsPipe.OfOutput() is { } pipe ? AskAsync(pipe.HasNoReader) : closed.Task;
        // There poll(2) reports a hang-up only along with a requested event, and this one is nearly always due.
        if (OperatingSystem.IsMacOS())
            return AskAsync(() => HasHungUp(Writable, timeout: 0));
        new Thread(() => Await(closed)) { IsBackground = true, Name = "closed pipe" }.Start();
        return closed.Task;
    }

    private static async Task AskAsync(Func<bool> isClosed)
    {
        using var timer = new PeriodicTimer(Interval);
        while (!isClosed())
            await timer.WaitForNextTickAsync();
    }

    private static void Await(TaskCompletionSource closed)
    {
        // Without any requested event, poll(2) reports only errors and hang-ups.
        if (HasHungUp(requested: 0, timeout: -1))
            closed.SetResult();
    }

    private static bool HasHungUp(short requested, int timeout) =>
        (DescriptorPoll.Wait(descriptor: 1, requested, timeout) & (Error | HungUp)) != 0;
}
