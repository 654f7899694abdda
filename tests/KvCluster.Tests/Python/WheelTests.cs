using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Python;

[Collection(nameof(UserEnvironment))]
[Needs(Need.Python, Need.PythonPackaging)]
public sealed class WheelTests(UserEnvironment environment, SharedRing ring) : IClassFixture<SharedRing>, IAsyncLifetime
{
    private static readonly string[] Example = ["-c", UserEnvironment.Page.All("python")];

    public Task InitializeAsync() => environment.Installed;

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_example_prints_what_the_manual_says_and_ends_by_itself()
    {
        using var example = environment.Start(ClientVariables.For(ring.Cluster), Example);

        Assert.Equal(UserEnvironment.Page.All("text"), await example.Finish());
    }

    [Fact]
    public async Task On_a_secured_ring_the_example_runs_only_with_the_CA_and_an_API_key()
    {
        using var secured = await Cluster.Start(new RingOptions { Nodes = 3, IsSecure = true, JoinsCluster = false });
        var variables = ClientVariables.For(secured);

        using var trusting = environment.Start(variables, Example);
        Assert.Equal(UserEnvironment.Page.All("text"), await trusting.Finish());
        using var withoutKey = environment.Start(new(variables) { ["KV_API_KEY"] = "" }, Example);
        Assert.Matches("RefusedError: .*401", await withoutKey.Finish(exitCode: 1));
        using var withoutCa = environment.Start(new(variables) { ["KV_CA"] = "" }, Example);
        Assert.Matches("UnavailableError: .*certificate", await withoutCa.Finish(exitCode: 1));
    }

    [Fact]
    public async Task The_package_is_typed_and_imports_none_of_its_extras()
    {
        const string Program =
            """
            import importlib.metadata, pathlib, sys, akka_kv
            print(importlib.metadata.version("akka-kv"))
            print(pathlib.Path(akka_kv.__file__).with_name("py.typed").exists())
            print([extra for extra in ("aiohttp", "django") if extra in sys.modules])
            """;

        using var program = environment.Start([], "-c", Program);

        Assert.Equal($"{UserEnvironment.Version}\nTrue\n[]\n", await program.Finish());
        Assert.True(File.Exists(Path.Combine(environment.Folder, $"akka_kv-{UserEnvironment.Version}.tar.gz")));
    }
}
