// Makes the programs and packages as users install them.

const string PublishedNode = "artifacts/KvNode";

// What is compiled ahead runs only on this platform, so each package with a node has a portable one too.
string HostPlatform() => DotNet(["msbuild", "src/Pbm", "-getProperty:NETCoreSdkPortableRuntimeIdentifier"]).Output
    .First(line => line.Length > 0);

// The node must have been published.
void Pack()
{
    const string Packages = "artifacts/packages";
    const string Standalone = "artifacts/standalone";
    CleanDirectories(new[] { Packages, Standalone });
    var platform = HostPlatform();
    Make("pack", "KvNode", Packages, [$"--property:CompiledFor={platform}"]);
    Make("pack", "Pbm", Packages, []);
    Publish("Pbm", "artifacts/Pbm");
    foreach (var library in new[] { "Akka.Kv.Client", "Akka.Kv.Extensions", "Akka.Kv.Coordination", "Akka.Kv.Testing" })
        Make("pack", library, Packages, [$"--property:CompiledNode={MakeAbsolute(Directory(PublishedNode))}/"]);

    // One folder for both, with one runtime. The programs are called there as the tools are.
    Make("publish", "Pbm", Standalone, ["--self-contained"]);
    Make("publish", "KvNode", Standalone, ["--self-contained"]);
    MoveFile($"{Standalone}/Pbm", $"{Standalone}/pbm");
    MoveFile($"{Standalone}/KvNode", $"{Standalone}/akka-kv");
}

void Publish(string program, string folder) => Make("publish", program, folder, ["--no-self-contained"]);

void Make(string verb, string program, string folder, string[] options)
{
    // A reused MSBuild node would keep the redirected output open. The analyzers are the build's job.
    var (exit, output) = DotNet(
    [
        verb, $"src/{program}", "--configuration", Configuration, "--output", folder, "-nodeReuse:false",
        "--property:RunAnalyzers=false", .. options,
    ]);
    if (exit != 0)
        throw new CakeException($"dotnet {verb} src/{program} ended with status {exit}\n{string.Join("\n", output)}");
}
