namespace KvCluster.Tests.Releases;

/// <summary>The programs of a released commit, built from git.</summary>
internal sealed class ReleasedBuild(string commit)
{
    /// <summary>The release before the last one, which today's nodes refuse as a peer.</summary>
    public const string TooOld = "f22d68b";

    public const string Latest = KvTesting.Releases.LastRelease.Commit;

    private string Folder => Path.Combine(Repository.Root, "artifacts", "released", commit);

    public string Node => Path.Combine(Folder, "KvNode", "KvNode.dll");

    public string Pbm => Path.Combine(Folder, "Pbm", "Pbm.dll");

    /// <summary>Starts a ring of one node of this release.</summary>
    public async Task<Cluster> StartNode()
    {
        await Make();
        var ring = Cluster.Of(1);
        try
        {
            ring[0].Binary = Node;
            await ring.StartStopped();
            return ring;
        }
        catch
        {
            ring.Dispose();
            throw;
        }
    }

    /// <summary>Does nothing if the build script or an earlier run has built it.</summary>
    public async Task Make()
    {
        // Released nodes log these retries as errors while a member is away.
        NodeErrors.Expect("The ShardCoordinator was unable to");
        var script = Path.Combine(Repository.Root, "tests", "Released", "build.sh");
        using var build = new ChildProcess([script, commit], program: "bash");
        await build.WaitForExit(TimeSpan.FromMinutes(4));
        if (build.ExitCode != 0)
            throw new InvalidOperationException($"commit {commit} was not built:\n{build.Output}");
    }
}
