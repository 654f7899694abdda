// Makes the programs and packages as users install them.

void Pack(bool isBuilt)
{
    const string Packages = "artifacts/packages";
    const string Standalone = "artifacts/standalone";
    string[] options = isBuilt ? ["--no-build"] : [];
    CleanDirectories(new[] { Packages, Standalone });
    foreach (var (program, command) in new[] { ("KvNode", "akka-kv"), ("Pbm", "pbm") })
    {
        Make("pack", program, Packages, options);
        Publish(program, $"artifacts/{program}");
        // One folder for both, with one runtime. The programs are called there as the tools are.
        Publish(program, Standalone, isSelfContained: true);
        MoveFile($"{Standalone}/{program}", $"{Standalone}/{command}");
    }

    foreach (var library in new[] { "Akka.Kv.Client", "Akka.Kv.Extensions", "Akka.Kv.Coordination", "Akka.Kv.Testing" })
        Make("pack", library, Packages, options);
}

// The analyzers have seen the same code for the tools.
void Publish(string program, string folder, bool isSelfContained = false) => Make(
    "publish", program, folder,
    [isSelfContained ? "--self-contained" : "--no-self-contained", "--property:RunAnalyzers=false"]);

void Make(string verb, string program, string folder, string[] options)
{
    // A reused MSBuild node would keep the redirected output open.
    var (exit, output) = DotNet(
        [verb, $"src/{program}", "--configuration", Configuration, "--output", folder, "-nodeReuse:false", .. options]);
    if (exit != 0)
        throw new CakeException($"dotnet {verb} src/{program} ended with status {exit}\n{string.Join("\n", output)}");
}
