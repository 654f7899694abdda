using System.Globalization;

namespace KvNode.Tests;

internal static class OwnThread
{
    /// <summary>The 19th field of the file, as proc_pid_stat(5) counts; the second may hold spaces.</summary>
    public static int Nice => int.Parse(
        File.ReadAllText("/proc/thread-self/stat").Split(')')[^1].Split(' ')[17], CultureInfo.InvariantCulture);
}
