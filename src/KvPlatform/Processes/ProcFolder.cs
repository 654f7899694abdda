using System.Globalization;

namespace KvPlatform.Processes;

/// <summary>What Linux tells of its processes.</summary>
internal static class ProcFolder
{
    /// <summary>A kernel can be built without that.</summary>
    public static bool ListsChildren => File.Exists($"/proc/self/task/{Environment.ProcessId}/children");

    /// <summary>Leaves out those older than this one: none is a descendant, and a stuck one is slow to read.</summary>
    /// <param name="mark">An entry of the environment, as <c>NAME=value</c>.</param>
    public static List<RunningProcess> Processes(string mark)
    {
        var since = Number(RunningProcess.FromStat(Read("/proc/self/stat"))?.Started ?? "0");
        return
        [
            .. Directory.EnumerateDirectories("/proc/")
                .Where(folder => Path.GetFileName(folder).All(char.IsAsciiDigit))
                .Select(folder => RunningProcess.FromStat(Read($"{folder}/stat")))
                .OfType<RunningProcess>()
                .Where(process => Number(process.Started) >= since)
                .Select(process => process with
                {
                    IsMarked = Read($"/proc/{process.Id}/environ").Split('\0').Contains(mark),
                }),
        ];
    }

    /// <summary>The candidates that have the same pipe under a descriptor as this process has.</summary>
    public static HashSet<int> Sharing(int descriptor, IEnumerable<int> candidates) =>
        new FileInfo($"/proc/self/fd/{descriptor}").LinkTarget is { } pipe
            ? [.. candidates.Where(id => new FileInfo($"/proc/{id}/fd/{descriptor}").LinkTarget == pipe)]
            : [];

    /// <summary>The children of a process's first thread, which is the one that adopts. Zombies count.</summary>
    public static List<int> ChildrenOf(int parent) =>
    [
        .. Read($"/proc/{parent}/task/{parent}/children")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(id => (int)Number(id)),
    ];

    /// <summary>The children that the mount option <c>hidepid</c> conceals, as they are another user's.</summary>
    public static IEnumerable<RunningProcess> HiddenChildrenOf(int parent) =>
        ChildrenOf(parent).FindAll(id => Read($"/proc/{id}/stat").Length == 0)
            .Intersect(ChildrenOf(parent)).Select(id => new RunningProcess(id, parent, Started: ""));

    /// <returns>Nothing if the process has ended meanwhile, or is another user's.</returns>
    private static string Read(string file)
    {
        try
        {
            return File.ReadAllText(file, Encoding.Latin1);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
