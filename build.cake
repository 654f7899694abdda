using System.Xml.Linq;

// Public targets only compose; what they do is in the tasks that start with an underscore. build.sh is the way to call them.

const string Solution = "Akka.Kv.sln";
const string Configuration = "Release";

var target = Argument("target", "build");
var only = Argument("only", "");
var artifacts = Directory("artifacts");
var results = artifacts + Directory("test-results");
var packages = artifacts + Directory("packages");
var standalone = artifacts + Directory("standalone");

string[] onlyCompute = ["KvHistory.Tests", "KvMutants.Tests", "KvSimulation.Tests", "Simulator.Tests", "Style.Tests"];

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

var tests = Task("_run-tests").IsDependentOn("_compile");
// Only these tests start what is packed.
if (GetFiles("tests/KvCluster.Tests/*.csproj").Any(IsWanted))
    tests.IsDependentOn("pack");
// One project at a time has the cores, since tests measure time. Those that only compute get what it leaves idle.
tests.IsDependentOn("_clean-results").Does(async () =>
{
    var lanes = GetFiles("tests/*/*.csproj")
        .Where(project => IsWanted(project) && IsTestProject(project.FullPath))
        // Those of real processes leave the least, so they come last.
        .OrderBy(project => (project.FullPath.Contains("KvCluster.Tests"), project.FullPath))
        .GroupBy(project => onlyCompute.Contains(project.GetFilenameWithoutExtension().ToString()));
    await System.Threading.Tasks.Task.WhenAll(lanes.Select(lane => System.Threading.Tasks.Task.Run(() =>
    {
        foreach (var project in lane)
            RunTests(project.GetFilenameWithoutExtension().ToString(), project.FullPath, givesWay: lane.Key);
    })));
});

Task("_tools").Does(() =>
{
    CleanDirectory(packages);
    foreach (var program in (string[])["KvNode", "Pbm"])
    {
        DotNetPack($"src/{program}", new()
        {
            Configuration = Configuration,
            OutputDirectory = packages,
            NoBuild = target == "test",
            NoLogo = true,
            Verbosity = DotNetVerbosity.Quiet,
        });
    }
});

Task("_publish").Does(() => Publish("KvNode", artifacts + Directory("KvNode")));
Task("_publish-pbm").Does(() => Publish("Pbm", artifacts + Directory("Pbm")));

// One folder for both, with one runtime. The programs are called there as the tools are.
Task("_standalone").Does(() =>
{
    CleanDirectory(standalone);
    foreach (var (program, command) in new[] { ("KvNode", "akka-kv"), ("Pbm", "pbm") })
    {
        Publish(program, standalone, isSelfContained: true);
        MoveFile(standalone + File(program), standalone + File(command));
    }
});

Task("build").IsDependentOn("_compile");
Task("node").IsDependentOn("_node");
Task("bench").IsDependentOn("_compile").IsDependentOn("_publish");
Task("test").IsDependentOn("_run-tests");
Task("pack")
    .IsDependentOn("_tools")
    .IsDependentOn("_publish")
    .IsDependentOn("_publish-pbm")
    .IsDependentOn("_standalone");

RunTarget(target);

if (target == "test")
{
    foreach (var failure in failures)
        Console.WriteLine(failure);
    Console.WriteLine($"{passed} passed, {failed} failed, {skipped} skipped");
    // Not an exception: Cake would print it below the line that has to be the last.
    Environment.Exit(failed == 0 && passed > 0 ? 0 : 1);
}

void Publish(string program, ConvertableDirectoryPath folder, bool isSelfContained = false) =>
    DotNetPublish($"src/{program}", new()
    {
        Configuration = Configuration,
        SelfContained = isSelfContained,
        OutputDirectory = folder,
        // They have seen the same code for the tools.
        MSBuildSettings = new DotNetMSBuildSettings().WithProperty("RunAnalyzers", "false"),
        NoLogo = true,
        Verbosity = DotNetVerbosity.Quiet,
    });

bool IsWanted(FilePath project) => project.FullPath.Contains(only);

// All below tests/ are, by tests/Directory.Build.props, unless they say that they are not.
bool IsTestProject(string project) =>
    !System.IO.File.ReadAllText(project).Contains("<IsTestProject>false</IsTestProject>");

void RunTests(string name, string project, bool givesWay)
{
    var trx = results + File(name + ".trx");
    var exit = StartProcess("nice", new ProcessSettings
    {
        Arguments = new ProcessArgumentBuilder()
            .Append($"-n {(givesWay ? 19 : 0)} dotnet test").AppendQuoted(project)
            .Append("--no-build --nologo --verbosity quiet --configuration").Append(Configuration)
            .Append($"--blame-hang-timeout {(givesWay ? 15 : 5)}m --blame-hang-dump-type none")
            .Append("--logger").AppendQuoted($"trx;LogFileName={name}.trx")
            .Append("--results-directory").AppendQuoted(MakeAbsolute(results).FullPath),
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    }, out var output, out var errors);
    lock (failures)
        Report(name, trx, exit, errors.Concat(output));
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
    var lines = output.Where(line => line is not null).Select(line => line[..Math.Min(line.Length, 200)]);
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
