using System.Diagnostics;
using System.Globalization;

namespace KvPlatform.Processes;

/// <summary>A process of a Unix system that has not ended.</summary>
/// <param name="Started">With the id, which the system reuses, this identifies the process.</param>
/// <param name="IsMarked">Its environment has the wanted entry. Only Linux tells.</param>
internal sealed record RunningProcess(int Id, int Parent, string Started, bool IsMarked = false)
{
    /// <param name="mark">An entry of the environment, as <c>NAME=value</c>.</param>
    public static List<RunningProcess> All(string mark) => OperatingSystem.IsLinux() ? OfLinux(mark) : OfPs();

    /// <summary>The chosen processes and all their descendants.</summary>
    public static List<RunningProcess> Families(IReadOnlyList<RunningProcess> all, Func<RunningProcess, bool> isChosen)
    {
        var children = all.ToLookup(process => process.Parent);
        var found = all.Where(isChosen).ToList();
        var ids = found.Select(process => process.Id).ToHashSet();
        for (var next = 0; next < found.Count; next++)
            found.AddRange(children[found[next].Id].Where(child => ids.Add(child.Id)));
        return found;
    }

    /// <summary>Reads a process's file <c>stat</c>, in which its name may have spaces and parentheses.</summary>
    /// <returns>Null if it has ended.</returns>
    public static RunningProcess? FromStat(string stat) =>
        stat[(stat.LastIndexOf(')') + 1)..].Split(' ') is [_, not ("Z" or "X"), var parent, ..] and { Length: > 20 } all
            ? new((int)Number(stat[..stat.IndexOf(' ')]), (int)Number(parent), all[20])
            : null;

    private static List<RunningProcess> OfLinux(string mark)
    {
        var since = Number(FromStat(Read("/proc/self/stat"))?.Started ?? "0");
        return
        [
            .. Directory.EnumerateDirectories("/proc/")
                .Where(folder => Path.GetFileName(folder).All(char.IsAsciiDigit))
                .Select(folder => FromStat(Read($"{folder}/stat")))
                .OfType<RunningProcess>()
                // No older one is a descendant, and reading the environment of a stuck one could take long.
                .Where(process => Number(process.Started) >= since)
                .Select(process => process with
                {
                    IsMarked = Read($"/proc/{process.Id}/environ").Split('\0').Contains(mark),
                }),
        ];
    }

    private static List<RunningProcess> OfPs()
    {
        using var ps = Process.Start(
            new ProcessStartInfo("/bin/ps", ["-ax", "-o", "pid=", "-o", "ppid=", "-o", "stat=", "-o", "lstart="])
            {
                RedirectStandardOutput = true,
            })!;
        return
        [
            .. from line in ps.StandardOutput.ReadToEnd().Split('\n')
               let fields = line.Split(' ', 4, StringSplitOptions.RemoveEmptyEntries)
               where fields.Length == 4 && !fields[2].StartsWith('Z')
               select new RunningProcess((int)Number(fields[0]), (int)Number(fields[1]), fields[3].Trim()),
        ];
    }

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
