using System.Reflection;

namespace KvNode.Lifecycle;

/// <summary>The version of this program.</summary>
internal static class Build
{
    /// <summary>Enough digits of the hash to identify the commit.</summary>
    private const int CommitLength = 8;

    /// <summary>Such as <c>1.2.0+91efab01</c>; a build outside a repository has no commit.</summary>
    public static string Version { get; } = Shorten(
        typeof(Build).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion);

    /// <summary>Such as <c>1.2.0</c>: the version without its pre-release and commit suffixes.</summary>
    public static string Release { get; } = Version.Split('-', '+')[0];

    private static string Shorten(string version)
    {
        var commit = version.IndexOf('+', StringComparison.Ordinal) + 1;
        return commit == 0 ? version : version[..Math.Min(version.Length, commit + CommitLength)];
    }
}
