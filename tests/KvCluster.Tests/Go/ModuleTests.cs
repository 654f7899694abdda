using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Go;

[Collection(nameof(UserModule))]
[Needs(Need.Go)]
public sealed class ModuleTests(UserModule module, SharedRing ring) : IClassFixture<SharedRing>
{
    [Fact]
    public async Task With_the_archive_the_example_prints_what_the_manual_says_and_ends_by_itself()
    {
        await module.Installed;

        await MustPrintWhatTheManualSays("example", ring.Cluster);
    }

    [Fact]
    [Needs(Need.Git)]
    public async Task The_example_also_runs_with_a_clone()
    {
        var url = await NewRepository("to-clone");
        var steps = UserModule.StepsWith("git clone").Replace("URL", $"'{url}'", StringComparison.Ordinal);

        await module.Build("cloned", Example.Source, steps);

        await MustPrintWhatTheManualSays("cloned", ring.Cluster);
    }

    /// <summary>Git turns the server's URL into that of a folder.</summary>
    [Fact]
    [Needs(Need.Git)]
    public async Task The_example_also_runs_with_a_module_that_Go_has_fetched_from_a_repository()
    {
        const string Server = "git.invalid/akka-kv";
        var url = await NewRepository("to-fetch");
        await module.Run(module.Folder, $"git config --global 'url.{url}.insteadOf' https://{Server}");
        var steps = UserModule.StepsWith("GOPRIVATE").Replace("HOST/REPO", Server, StringComparison.Ordinal);

        await module.Build("fetched", Example.Source, steps);

        await MustPrintWhatTheManualSays("fetched", ring.Cluster);
    }

    [Fact]
    public async Task On_a_secured_ring_the_example_runs_only_with_the_CA_and_an_API_key()
    {
        await module.Installed;
        using var secured = await Cluster.Start(new RingOptions { Nodes = 3, IsSecure = true, JoinsCluster = false });
        var variables = ClientVariables.For(secured);

        await MustPrintWhatTheManualSays("example", secured);
        using var withoutKey = module.Start(new(variables) { ["KV_API_KEY"] = "" }, "example");
        Assert.Contains("401", await withoutKey.Finish(exitCode: 1), StringComparison.Ordinal);
        using var withoutCa = module.Start(new(variables) { ["KV_CA"] = "" }, "example");
        Assert.Contains("certificate", await withoutCa.Finish(exitCode: 1), StringComparison.Ordinal);
    }

    private async Task MustPrintWhatTheManualSays(string program, Cluster cluster)
    {
        using var example = module.Start(ClientVariables.For(cluster), program);

        Assert.Equal(UserModule.Page.All("text"), await example.Finish());
    }

    /// <summary>It has the client as it is now, committed or not.</summary>
    /// <returns>Its URL.</returns>
    private async Task<string> NewRepository(string name)
    {
        var folder = Directory.CreateDirectory(Path.Combine(module.Folder, name)).FullName;
        await module.Run(
            folder,
            $"""
            mkdir clients; cp -r '{GoTool.ClientFolder}' clients/go
            git init -q -b main; git add .; git -c user.name=test -c user.email=test@example.com commit -qm test
            """);
        return $"file://{folder}";
    }
}
