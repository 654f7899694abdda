using System.Globalization;

namespace KvPlatform.Processes;

/// <summary>A process of a Unix system that has not ended.</summary>
/// <param name="Started">With the id, which the system reuses, this identifies the process.</param>
/// <param name="IsMarked">Its environment has the wanted entry.</param>
internal sealed record RunningProcess(int Id, int Parent, string Started, bool IsMarked = false)
{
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
    /// <returns>Null if it has ended. It looks like a zombie as soon as its first thread has.</returns>
    public static RunningProcess? FromStat(string stat)
    {
        if (stat[(stat.LastIndexOf(')') + 1)..].Split(' ') is not { Length: > 20 } fields)
            return null;
        var state = fields[1];
        var parent = Number(fields[2]);
        var threads = Number(fields[18]);
        var started = fields[20];
        return state is "Z" or "X" && threads <= 1 ? null : new(Number(stat[..stat.IndexOf(' ')]), parent, started);
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
