// Makes the programs and packages as users install them.

const string PublishedNode = "artifacts/KvNode";
const string Packages = "artifacts/packages";

// What is compiled ahead runs only on this platform, so each package with a node has a portable one too.
string HostPlatform() => DotNet(["msbuild", "src/Pbm", "-getProperty:NETCoreSdkPortableRuntimeIdentifier"]).Output
    .First(line => line.Length > 0);

// The node must have been published.
void Pack()
{
    CleanDirectory(Packages);
    var platform = HostPlatform();
    Make("pack", "KvNode", Packages, [$"--property:CompiledFor={platform}"]);
    Make("pack", "Pbm", Packages, []);
    Publish("Pbm", "artifacts/Pbm");
    string[] libraries =
        ["Akka.Kv.Client", "Akka.Kv.Extensions", "Akka.Kv.Coordination", "Akka.Kv.Testing", "Akka.Kv.Aspire.Hosting"];
    foreach (var library in libraries)
        Make("pack", library, Packages, [$"--property:CompiledNode={PublishedNode}"]);
    PublishStandalone(platform, "artifacts/standalone");
}

// One folder for both programs, with one runtime. They are called there as the tools are.
void PublishStandalone(string platform, string folder)
{
    CleanDirectory(folder);
    var extension = IsForWindows(platform) ? ".exe" : "";
    foreach (var (program, command) in new[] { ("Pbm", "pbm"), ("KvNode", "akka-kv") })
    {
        Make("publish", program, folder, ["--self-contained", $"--property:StandaloneFor={platform}"]);
        // In two steps, since Pbm and pbm are the same name on Windows and macOS.
        MoveFile($"{folder}/{program}{extension}", $"{folder}/{command}.new");
        MoveFile($"{folder}/{command}.new", $"{folder}/{command}{extension}");
    }
}

bool IsForWindows(string platform) => platform.StartsWith("win-");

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
