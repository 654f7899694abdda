using System.Globalization;

namespace KvTesting.Platform;

/// <summary>What Linux tells about a process, or one of its threads. See proc(5).</summary>
public sealed class LinuxProcess
{
    private readonly string _folder;

    private LinuxProcess(string folder) => _folder = folder;

    /// <summary>For a shell's script: the folder of the job that it has last put in the background.</summary>
    public const string OfLastJob = "/proc/$!";

    public static LinuxProcess Current { get; } = new("/proc/self");

    /// <summary>Whichever thread asks.</summary>
    public static LinuxProcess CurrentThread { get; } = new("/proc/thread-self");

    /// <summary>Not for <see cref="Current"/> and <see cref="CurrentThread"/>.</summary>
    public int Id => Number(Path.GetFileName(_folder));

    /// <summary>The arguments, each ended by a NUL.</summary>
    public string CommandLine => Read("cmdline");

    /// <summary>A line for each mapping of memory, with its file.</summary>
    public string Maps => Read("maps");

    /// <summary>A table of the limits on resources.</summary>
    public string Limits => Read("limits");

    public bool IsPaused => StatField(3) == "T";

    public int Nice => Number(StatField(19));

    /// <summary>The bytes that it has caused to be written to disks so far.</summary>
    public long BytesWritten =>
        long.Parse(Read("io").Split("\nwrite_bytes: ")[1].Split('\n')[0], CultureInfo.InvariantCulture);

    /// <summary>The ids of the processes that its first thread has started.</summary>
    public int[] Children =>
        [.. Read($"task/{Id}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Number)];

    public IEnumerable<LinuxProcess> Threads =>
        Directory.GetDirectories(Path.Combine(_folder, "task")).Select(task => new LinuxProcess(task));

    /// <summary>The path behind each descriptor; null for one that was closed meanwhile.</summary>
    public IEnumerable<string?> OpenFiles =>
        new DirectoryInfo(Path.Combine(_folder, "fd")).GetFiles().Select(descriptor => descriptor.LinkTarget);

    public static LinuxProcess Of(int id) => new($"/proc/{id}");

    /// <summary>The ids of the running processes that have this text in an argument.</summary>
    public static int[] WithArgument(string text) =>
    [
        .. new DirectoryInfo("/proc").GetDirectories().Where(entry => entry.Name.All(char.IsAsciiDigit))
            .Select(entry => new LinuxProcess(entry.FullName))
            .Where(process => process.ReadIfThere("cmdline").Contains(text, StringComparison.Ordinal))
            .Select(process => process.Id),
    ];

    public IEnumerable<LinuxProcess> ThreadsNamed(string name) =>
        Threads.Where(thread => thread.ReadIfThere("comm") == $"{name}\n");

    /// <summary>The page map has 64 bits for each page, of which the highest says that it is present.</summary>
    public bool IsResident(nint address)
    {
        using var pages = File.OpenHandle(Path.Combine(_folder, "pagemap"));
        var bits = new byte[sizeof(long)];
        RandomAccess.Read(pages, bits, address / Environment.SystemPageSize * sizeof(long));
        return BitConverter.ToInt64(bits) < 0;
    }

    private static int Number(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);

    /// <summary>Counted as in proc_pid_stat(5). The second field is a name in brackets, and may hold spaces.</summary>
    private string StatField(int number) => Read("stat").Split(") ")[^1].Split(' ')[number - 3];

    private string Read(string file) => File.ReadAllText(Path.Combine(_folder, file));

    private string ReadIfThere(string file)
    {
        try
        {
            return Read(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // It has just ended, or is another user's.
            return "";
        }
    }
}
