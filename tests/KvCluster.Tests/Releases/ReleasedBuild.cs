using KvCluster.Tests.Processes;

namespace KvCluster.Tests.Releases;

/// <summary>The programs of the latest released commit, built from git.</summary>
internal static class ReleasedBuild
{
    public const string Commit = "f1ccff8";

    private static readonly string Folder = Path.Combine(KvNodeBinary.Root, "artifacts", "released", Commit);

    public static string Node { get; } = Path.Combine(Folder, "KvNode", "KvNode.dll");

    public static string Pbm { get; } = Path.Combine(Folder, "Pbm", "Pbm.dll");

    /// <summary>Why the commit cannot be built here; null = it can, or is built.</summary>
    public static async Task<string?> Refusal()
    {
        if (Directory.Exists(Folder))
            return null;
        using var git =
            new ChildProcess(["-C", KvNodeBinary.Root, "cat-file", "-e", Commit + "^{commit}"], program: "git");
        await git.WaitForExit(TimeSpan.FromMinutes(1));
        return git.ExitCode == 0 ? null : $"needs git and a clone with commit {Commit}: {git.Output.Trim()}";
    }

    /// <summary>Does nothing if <c>./build.sh test</c> or an earlier run has built it.</summary>
    public static async Task Make()
    {
        var script = Path.Combine(KvNodeBinary.Root, "tests", "Released", "build.sh");
        using var build = new ChildProcess([script, Commit], program: "bash");
        await build.WaitForExit(TimeSpan.FromMinutes(4));
        if (build.ExitCode != 0)
            throw new InvalidOperationException($"commit {Commit} was not built:\n{build.Output}");
    }
}
