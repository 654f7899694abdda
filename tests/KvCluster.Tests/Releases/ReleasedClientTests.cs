namespace KvCluster.Tests.Releases;

/// <summary>
/// Compiles tests/Released/Client against the first released client, and runs that one binary with each client.
/// </summary>
[Collection(nameof(SharedRing))]
public sealed class ReleasedClientTests(SharedRing today) : IDisposable
{
    private const string Client = "Akka.Kv.Client.dll";

    private readonly ReleasedBuild _released = new(ReleasedBuild.BeforeZones);
    private readonly ReleasedBuild[] _later =
    [
        new(ReleasedBuild.BeforeTransactions), new(ReleasedBuild.BeforeHealth), new(ReleasedBuild.BeforeAdmission),
        new(ReleasedBuild.BeforeVetoes), new(ReleasedBuild.Latest),
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-tour").FullName;

    [Fact, Needs(Need.Releases)]
    public async Task The_clients_of_today_and_of_earlier_releases_work_with_each_others_nodes()
    {
        foreach (var release in _later.Prepend(_released))
            await release.Make();
        using var mixed = Cluster.Of(3);
        mixed[0].Binary = mixed[1].Binary = _released.Node;
        foreach (var node in mixed.Nodes)
            mixed.Launch(node, "--set", "kv.replication.default-from=2", "--set", "kv.replication.deadline=10s");
        await Task.WhenAll([Compile(), .. mixed.Nodes.Select(node => node.WaitUntilReady())]);

        foreach (var release in _later.Prepend(_released))
            await Tour(clientOf: release.Node, today.Cluster.Nodes);
        await Tour(clientOf: KvNodeBinary.Path, [mixed[0], mixed[1]]);
        await MixedRingExpiry.Check(upgraded: mixed[2], former: mixed[0]);
        await MixedRingIncrements.Check(upgraded: mixed[2], former: mixed[0]);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static string ClientBeside(string node) => Path.Combine(Path.GetDirectoryName(node)!, Client);

    private static async Task Dotnet(params string[] arguments)
    {
        using var process = new ChildProcess(arguments);
        await process.WaitForExit(TimeSpan.FromMinutes(2));
        Assert.True(process.ExitCode == 0, process.Output);
    }

    private async Task Compile()
    {
        var project = Path.Combine(_folder, "Tour.csproj");
        await File.WriteAllTextAsync(project, $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net10.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <InvariantGlobalization>true</InvariantGlobalization>
                <RunAnalyzers>false</RunAnalyzers>
                <UseAppHost>false</UseAppHost>
                <NuGetAudit>false</NuGetAudit>
              </PropertyGroup>
              <ItemGroup>
                <FrameworkReference Include="Microsoft.AspNetCore.App" />
                <Reference Include="{ClientBeside(_released.Node)}" />
                <Compile Include="{Repository.Root}/tests/Released/Client/*.cs" />
              </ItemGroup>
            </Project>
            """);
        await Dotnet("build", project, "--output", Path.Combine(_folder, "bin"), "--disable-build-servers");
    }

    private Task Tour(string clientOf, IEnumerable<Node> nodes)
    {
        File.Copy(ClientBeside(clientOf), Path.Combine(_folder, "bin", Client), overwrite: true);
        return Dotnet([Path.Combine(_folder, "bin", "Tour.dll"), .. nodes.Select(node => $"{node.Url}")]);
    }
}
