namespace KvPlatform;

/// <summary>
/// Starts threads that give way to requests when the cores are busy. <see cref="Thread.Priority"/> has no effect on
/// Linux, but each thread has a nice value there, which the threads that it starts inherit. Elsewhere that value
/// belongs to the process, and is left alone. So is the priority on Windows, where a lower one means no turn for
/// seconds while the cores are busy, even for a thread that holds a lock.
/// </summary>
internal static class BackgroundThread
{
    /// <param name="nice">Added to the nice value of the calling thread.</param>
    public static Thread Start(string name, int nice, Action work)
    {
        var thread = new Thread(() =>
        {
            // Only lowering the value can fail.
            if (OperatingSystem.IsLinux())
                _ = Nice(nice);
            work();
        })
        {
            Name = name,
            IsBackground = true,
        };
        thread.Start();
        return thread;
    }

    [DllImport("libc", EntryPoint = "nice")]
    private static extern int Nice(int increment);
}
