using System.Reflection;

namespace KvNode.Lifecycle;

/// <summary>What this program is.</summary>
internal static class Build
{
    /// <summary>As much of the commit as tells it from others.</summary>
    private const int CommitLength = 8;

    /// <summary>As in <c>1.2.0+91efab01</c>; without a commit where it was built from no repository.</summary>
    public static string Version { get; } = Shorten(
        typeof(Build).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion);

    /// <summary>As in <c>1.2.0</c>: the release alone, also for what was built on the way to it.</summary>
    public static string Release { get; } = Version.Split('-', '+')[0];

    private static string Shorten(string version)
    {
        var commit = version.IndexOf('+', StringComparison.Ordinal) + 1;
        return commit == 0 ? version : version[..Math.Min(version.Length, commit + CommitLength)];
    }
}
