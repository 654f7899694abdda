namespace KvCluster.Tests.Releases;

/// <summary>Compiles tests/Released/Client against the last release's client, and runs it with today's too.</summary>
[Collection(nameof(SharedRing))]
public sealed class ReleasedClientTests(SharedRing today) : IDisposable
{
    private const string Client = "Akka.Kv.Client.dll";

    private readonly ReleasedBuild _released = new(ReleasedBuild.Latest);
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-tour").FullName;

    [Fact, Needs(Need.Releases)]
    public async Task A_program_for_the_released_client_is_told_to_upgrade_it_and_then_works_with_old_and_new_nodes()
    {
        using var old = await _released.StartNode();
        await Compile();

        await Dotnet(Tour(clientOf: KvNodeBinary.Path, old));
        await Dotnet(Tour(clientOf: KvNodeBinary.Path, today.Cluster));

        // It ends at its first write with an expiry.
        NodeErrors.Expect("Unhandled exception. Akka.Kv.Client.KvRefusedException");
        NodeErrors.Expect($"{today.Cluster.Nodes.Last().Url} crashed");
        using var refused = new ChildProcess(Tour(clientOf: _released.Node, today.Cluster));
        await refused.WaitForExit(TimeSpan.FromMinutes(2));
        Assert.Contains("clients are upgraded before the nodes", refused.Output);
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
                <TargetFramework>net11.0</TargetFramework>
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

    private string[] Tour(string clientOf, Cluster ring)
    {
        File.Copy(ClientBeside(clientOf), Path.Combine(_folder, "bin", Client), overwrite: true);
        return [Path.Combine(_folder, "bin", "Tour.dll"), .. ring.Nodes.Select(node => $"{node.Url}")];
    }
}
