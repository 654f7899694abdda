using System.Xml.Linq;
using Threads = System.Threading.Tasks;

// Public targets only compose; what they do is in the tasks that start with an underscore. build.sh is the way to call them.

const string Solution = "Akka.Kv.sln";
const string Configuration = "Release";

var target = Argument("target", "build");
var only = Argument("only", "");
var artifacts = Directory("artifacts");
var results = artifacts + Directory("test-results");
var packages = artifacts + Directory("packages");
var standalone = artifacts + Directory("standalone");

string[] releasedCommits = ["f1ccff8", "7476095"];
string[] onlyCompute =
    ["KvHistory.Tests", "KvMessages.Tests", "KvMutants.Tests", "KvSimulation.Tests", "Simulator.Tests", "Style.Tests"];
// The last one leaves the least idle time.
string[] startNodes =
    ["KvClient.Tests", "KvCoordination.Tests", "KvExtensions.Tests", "KvNode.MultiNode", "KvWeb.Tests", "KvCluster.Tests"];

int passed = 0, failed = 0, skipped = 0;
var failures = new List<string>();

Task("_restore").Does(() => DotNetRestore(Solution, new() { Verbosity = DotNetVerbosity.Quiet }));

Task("_compile").IsDependentOn("_restore").Does(() => DotNetBuild(Solution, new()
{
    Configuration = Configuration,
    NoRestore = true,
    NoLogo = true,
    Verbosity = DotNetVerbosity.Quiet,
}));

Task("_node").Does(() => DotNetBuild("src/KvNode", new()
{
    Configuration = Configuration,
    NoLogo = true,
    Verbosity = DotNetVerbosity.Quiet,
}));

Task("_clean-results").Does(() => CleanDirectory(results));

// One project at a time has the cores, since tests measure time. Packing, and then the projects that only compute, get
// what it leaves idle.
Task("_run-tests").IsDependentOn("_compile").IsDependentOn("_clean-results").Does(async () =>
{
    var projects = GetFiles("tests/**/*.csproj")
        .Where(project => IsWanted(project) && IsTestProject(project.FullPath))
        .Select(project => project.GetFilenameWithoutExtension().ToString())
        .Order()
        .ToList();
    var packing = Threads.Task.Run(() =>
    {
        // Only these tests need the packages. The others take the packed node if there is one.
        if (projects.Contains("KvCluster.Tests"))
            Pack();
    });
    var released = packing.ContinueWith(_ =>
    {
        if (projects.Contains("KvCluster.Tests"))
            Array.ForEach(releasedCommits, BuildReleased);
    });
    var computing = released.ContinueWith(_ => RunAll(projects.Intersect(onlyCompute), givesWay: true));
    RunAll(projects.Except(onlyCompute).Except(startNodes), givesWay: false);
    await packing;
    RunAll(startNodes[..^1].Intersect(projects), givesWay: false);
    await released;
    RunAll(startNodes[^1..].Intersect(projects), givesWay: false);
    await computing;
});

Task("_publish").Does(() => Publish("KvNode", artifacts + Directory("KvNode")));

Task("build").IsDependentOn("_compile");
Task("node").IsDependentOn("_node");
Task("bench").IsDependentOn("_compile").IsDependentOn("_publish");
Task("test").IsDependentOn("_run-tests");
Task("pack").Does(Pack);

RunTarget(target);

if (target == "test")
{
    foreach (var failure in failures)
        Console.WriteLine(failure);
    Console.WriteLine($"{passed} passed, {failed} failed, {skipped} skipped");
    // Not an exception: Cake would print it below the line that has to be the last.
    Environment.Exit(failed == 0 && passed > 0 ? 0 : 1);
}

void Pack()
{
    CleanDirectories(new DirectoryPath[] { packages, standalone });
    foreach (var (program, command) in new[] { ("KvNode", "akka-kv"), ("Pbm", "pbm") })
    {
        Make("pack", program, packages, target == "test" ? ["--no-build"] : []);
        Publish(program, artifacts + Directory(program));
        // One folder for both, with one runtime. The programs are called there as the tools are.
        Publish(program, standalone, isSelfContained: true);
        MoveFile(standalone + File(program), standalone + File(command));
    }

    foreach (var library in new[] { "Akka.Kv.Client", "Akka.Kv.Extensions", "Akka.Kv.Coordination", "Akka.Kv.Testing" })
        Make("pack", library, packages, target == "test" ? ["--no-build"] : []);
}

// Only to save the tests' time. If it fails, those that need the build try again, and report or skip.
void BuildReleased(string commit) => StartProcess("nice", new ProcessSettings
{
    Arguments = $"-n 19 tests/Released/build.sh {commit}",
    RedirectStandardOutput = true,
    RedirectStandardError = true,
});

// The analyzers have seen the same code for the tools.
void Publish(string program, DirectoryPath folder, bool isSelfContained = false) => Make(
    "publish", program, folder,
    [isSelfContained ? "--self-contained" : "--no-self-contained", "--property:RunAnalyzers=false"]);

void Make(string verb, string program, DirectoryPath folder, string[] options)
{
    // A build server would keep its own priority.
    var (exit, output) = DotNet(
        givesWay: target == "test",
        [verb, $"src/{program}", "--configuration", Configuration, "--output", folder.FullPath, .. options,
            "--disable-build-servers"]);
    if (exit != 0)
        throw new CakeException($"dotnet {verb} src/{program} ended with status {exit}\n{string.Join("\n", output)}");
}

(int Exit, List<string> Output) DotNet(bool givesWay, string[] arguments)
{
    var line = new ProcessArgumentBuilder().Append($"-n {(givesWay ? 19 : 0)} dotnet");
    foreach (var argument in arguments)
        line.AppendQuoted(argument);
    var settings = new ProcessSettings
    {
        Arguments = line.Append("--nologo --verbosity quiet"),
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };
    var exit = StartProcess("nice", settings, out var output, out var errors);
    return (exit, [.. errors.Concat(output).Where(text => text is not null)]);
}

bool IsWanted(FilePath project) => project.FullPath.Contains(only);

// All below tests/ are, by tests/Directory.Build.props, unless they say that they are not.
bool IsTestProject(string project) =>
    !System.IO.File.ReadAllText(project).Contains("<IsTestProject>false</IsTestProject>");

void RunAll(IEnumerable<string> projects, bool givesWay)
{
    foreach (var name in projects)
    {
        // The assembly, not the project, whose files a packing may be rewriting.
        var assembly = GetFiles($"tests/**/{name}/bin/{Configuration}/*/{name}.dll").Single();
        var (exit, output) = DotNet(givesWay,
        [
            "test", assembly.FullPath, "--blame-hang-timeout", givesWay ? "15m" : "5m", "--blame-hang-dump-type", "none",
            "--logger", $"trx;LogFileName={name}.trx", "--results-directory", MakeAbsolute(results).FullPath,
        ]);
        lock (failures)
            Report(name, results + File(name + ".trx"), exit, output);
    }
}

void Report(string name, FilePath trx, int exit, IEnumerable<string> output)
{
    var before = failed;
    var outcomes = FileExists(trx) ? Count(name, XDocument.Load(trx.FullPath)) : "no results";
    Console.WriteLine($"{name}: {outcomes}");
    if (exit == 0 || failed > before)
        return;

    // A host that crashed or hung, or nothing to run at all: the results know nothing of that.
    failed++;
    var lines = output.Select(line => line[..Math.Min(line.Length, 200)]);
    failures.Add($"FAILED {name}: dotnet test ended with status {exit}\n{string.Join("\n", lines.Take(60))}");
}

string Count(string name, XDocument trx)
{
    XNamespace ns = "http://microsoft.com/schemas/VisualStudio/TeamTest/2010";
    var tests = trx.Descendants(ns + "UnitTestResult").ToLookup(test => (string)test.Attribute("outcome"));
    var (good, bad, left) = (tests["Passed"].Count(), tests["Failed"].Count(), tests["NotExecuted"].ToList());
    (passed, failed, skipped) = (passed + good, failed + bad, skipped + left.Count);

    string Text(XElement test) => test.Descendants(ns + "Message").Concat(test.Descendants(ns + "StackTrace"))
        .Aggregate("", (text, part) => text + "\n" + part.Value);
    failures.AddRange(tests["Failed"].Select(test => $"FAILED {name}: {(string)test.Attribute("testName")}{Text(test)}\n"));
    failures.AddRange(left.Select(test => $"skipped {name}: {(string)test.Attribute("testName")}{Text(test)}"));
    return $"{good} passed, {bad} failed, {left.Count} skipped";
}
