using CliWrap;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.JavaScript;

[Collection(nameof(UserProject))]
[Needs(Need.JavaScript)]
public sealed class TarballTests(UserProject project, SharedRing ring) : IClassFixture<SharedRing>, IAsyncLifetime
{
    public Task InitializeAsync() => project.Installed;

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_example_prints_what_the_manual_says_and_ends_by_itself()
    {
        using var example = project.Start(ClientVariables.For(ring.Cluster), "example.mjs");

        Assert.Equal(UserProject.Page.All("text"), await example.Finish());
    }

    [Fact]
    public Task The_example_agrees_with_the_packed_types()
    {
        var modules = Path.Combine(Npm.ClientFolder, "node_modules");
        string[] arguments =
        [
            "--noEmit", "--strict", "--allowJs", "--checkJs", "--module", "nodenext", "--target", "es2022",
            "--typeRoots", Path.Combine(modules, "@types"), "--types", "node", "example.mjs",
        ];
        return Cli.Wrap(Path.Combine(modules, ".bin/tsc")).WithArguments(arguments)
            .WithWorkingDirectory(project.Folder).MustPass();
    }

    [Fact]
    public Task The_package_and_its_types_serve_import_require_and_bundlers() =>
        Npm.In(Npm.ClientFolder, "run", "test:package").MustPass();

    [Fact]
    public async Task On_a_secured_ring_the_example_runs_only_with_the_authority_and_an_API_key()
    {
        using var secured = await Cluster.Start(new RingOptions { Nodes = 3, IsSecure = true, JoinsCluster = false });
        var variables = ClientVariables.For(secured);

        using var trusting = project.Start(variables, "example.mjs");
        Assert.Equal(UserProject.Page.All("text"), await trusting.Finish());
        using var withoutKey = project.Start(new(variables) { ["KV_API_KEY"] = "" }, "example.mjs");
        Assert.Matches("KvRefusedError: .* 401", await withoutKey.Finish(exitCode: 1));
        using var withoutAuthority = project.Start(new(variables) { ["KV_CA"] = "" }, "example.mjs");
        Assert.Matches("KvUnavailableError: .*certificate", await withoutAuthority.Finish(exitCode: 1));
    }

    [Fact]
    public async Task A_lock_and_the_lock_command_exclude_each_other()
    {
        var variables = ClientVariables.For(ring.Cluster);
        variables["no_proxy"] = "*";
        using var command = new ChildProcess(
            [KvNodeBinary.Path, "lock", "command", "--", "sh", "-c", "echo held; cat"], variables, hasInput: true);
        await command.Says("held");
        using var holder = project.Start(variables, "holder.mjs", "command");
        await holder.Says("taken");

        await command.Finish();
        await holder.Says("held");

        using var commands = new Commands(ring.Urls[0]);
        (await commands.Run("lock command --no-wait -- true")).With(75);
        await holder.Finish();
    }
}
