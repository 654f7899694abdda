using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Go;

/// <summary>Programs in Go lose a node. The clients have the users' time limits.</summary>
[Collection(nameof(UserModule))]
[Needs(Need.Go)]
public sealed class FailoverTests(UserModule module)
{
    [Fact]
    public async Task A_history_is_linearizable_across_a_kill_and_a_pause()
    {
        await module.Installed;
        using var cluster = await Cluster.Start(new RingOptions { JoinsCluster = false });
        using var program = module.Start(ClientVariables.For(cluster), "history");

        await program.OutlastsAKillAndAPause(cluster);

        await program.Finish();
        await RecordedCall.MustBeLinearizable(Path.Combine(module.Folder, "history.json"));
    }
}
