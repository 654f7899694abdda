using System.Globalization;
using System.Runtime.InteropServices;

namespace KvNode.Storage;

/// <summary>
/// Starts threads that give way to requests when the cores are busy. <see cref="Thread.Priority"/> has no effect on
/// Linux, but each thread has a nice value there, which the threads that it starts inherit. Elsewhere that value
/// belongs to the process, and is left alone.
/// </summary>
internal static class BackgroundThread
{
    private const string Threads = "/proc/self/task";

    /// <summary><c>PRIO_PROCESS</c> of setpriority(2), which on Linux means a thread.</summary>
    private const int OneThread = 0;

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

    /// <summary>Lowers the priority of threads that others have started.</summary>
    /// <param name="name">As Linux shows it: at most 15 characters.</param>
    /// <param name="nice">Added to the nice value of the process's first thread.</param>
    public static void Adopt(string name, int nice)
    {
        if (!OperatingSystem.IsLinux() || !Directory.Exists(Threads))
            return;
        foreach (var thread in Directory.EnumerateDirectories(Threads).Where(thread => NameOf(thread) == name))
        {
            // This fails only if the thread has ended, or has an even lower priority.
            var id = int.Parse(Path.GetFileName(thread), CultureInfo.InvariantCulture);
            _ = SetPriority(OneThread, id, GetPriority(OneThread, Environment.ProcessId) + nice);
        }
    }

    /// <returns>Null if the thread has ended.</returns>
    private static string? NameOf(string thread)
    {
        try
        {
            return File.ReadAllText(Path.Combine(thread, "comm")).TrimEnd('\n');
        }
        catch (IOException)
        {
            return null;
        }
    }

    [DllImport("libc", EntryPoint = "getpriority")]
    private static extern int GetPriority(int which, int who);

    [DllImport("libc", EntryPoint = "setpriority")]
    private static extern int SetPriority(int which, int who, int nice);

    [DllImport("libc", EntryPoint = "nice")]
    private static extern int Nice(int increment);
}
