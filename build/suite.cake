// Decides which tests run side by side. Tests of real nodes mostly wait, so two projects at a time fill two cores; a third
// would make nodes miss their deadlines. What only computes runs in the background, at the lowest priority.

using System.Collections.Concurrent;
using Threads = System.Threading.Tasks;

const string ResultsFolder = "artifacts/test-results";

string[] releasedCommits = ["f1ccff8", "7476095"];

string[] onlyCompute =
    ["KvSimulation.Tests", "Style.Tests", "KvHistory.Tests", "KvMutants.Tests", "Simulator.Tests", "KvMessages.Tests"];

// The longest comes first, but the tests with released nodes come late, when those are built.
TestRun[] ringRuns =
[
    new("KvCluster.Tests") { Filter = "FullyQualifiedName!~.Releases." },
    new("KvNode.MultiNode"),
    new("KvWeb.Tests"),
    new("KvClient.Tests"),
    new("KvCluster.Tests") { Name = "KvCluster.Tests.Releases", Filter = "FullyQualifiedName~.Releases." },
    new("KvCoordination.Tests"),
    new("KvExtensions.Tests"),
];

async Threads.Task RunSuite(string only, bool isQuick)
{
    CleanDirectory(ResultsFolder);
    var projects = TestProjects().Where(project => project.Key.Contains(only)).ToDictionary();
    if (projects.Count == 0)
        throw new CakeException($"No test project has '{only}' in its name");
    var rings = new ConcurrentQueue<TestRun>(ringRuns.Where(run => !isQuick && projects.ContainsKey(run.Project)));
    // Only these tests need the packages. The others take the packed node if there is one, since it starts faster.
    var needsPackages = rings.Any(run => run.Project == "KvCluster.Tests");

    var background = Threads.Task.Run(() =>
    {
        if (needsPackages)
            Array.ForEach(releasedCommits, BuildReleased);
        foreach (var project in onlyCompute.Where(projects.ContainsKey))
            Test(new(project), projects[project], inBackground: true);
    });
    var packing = needsPackages ? Threads.Task.Run(() => Pack(isBuilt: true)) : Threads.Task.CompletedTask;
    var withoutRings = Threads.Task.Run(() =>
    {
        foreach (var project in projects.Keys.Except(onlyCompute).Except(ringRuns.Select(run => run.Project)).Order())
            Test(new(project), projects[project], inBackground: false);
    });
    await Threads.Task.WhenAll(TestRingsAfter(packing), TestRingsAfter(packing, withoutRings), background);

    Threads.Task TestRingsAfter(params Threads.Task[] earlier) => Threads.Task.Run(() =>
    {
        // Not await: this loop would run inside the earlier task's completion, and hold up its other waiter.
        Threads.Task.WaitAll(earlier);
        while (rings.TryDequeue(out var run))
            Test(run, projects[run.Project], inBackground: false);
    });
}

// Their folders by name. All below tests/ are, by tests/Directory.Build.props, unless they say that they are not.
Dictionary<string, DirectoryPath> TestProjects() => (GetFiles("tests/*/*.csproj") + GetFiles("tests/Simulation/*/*.csproj"))
    .Where(file => !System.IO.File.ReadAllText(file.FullPath).Contains("<IsTestProject>false</IsTestProject>"))
    .ToDictionary(file => file.GetFilenameWithoutExtension().ToString(), file => file.GetDirectory());

void Test(TestRun run, DirectoryPath folder, bool inBackground)
{
    // The assembly, not the project, whose files a packing may be rewriting.
    var assembly = GetSubDirectories($"{folder}/bin/{Configuration}").Single().CombineWithFilePath($"{run.Project}.dll");
    string[] filter = run.Filter is null ? [] : ["--filter", run.Filter];
    var watch = System.Diagnostics.Stopwatch.StartNew();
    var (exit, output) = DotNet(
        [
            "test", assembly.FullPath, .. filter,
            // On a slow machine, a background test hardly runs until the others have ended.
            $"--blame:CollectHangDump;HangDumpType=None;TestTimeout={(inBackground ? "60m" : "5m")}",
            "--logger", $"trx;LogFileName={run.Name}.trx",
            "--results-directory", MakeAbsolute(Directory(ResultsFolder)).FullPath,
        ],
        inBackground);
    var counts = results.Add(run.Name, $"{ResultsFolder}/{run.Name}.trx", exit, output);
    Console.WriteLine($"{run.Name} ({watch.Elapsed.TotalSeconds:0} s): {counts}");
}

// Only to save the tests' time. If it fails, those that need the build try again, and report or skip.
void BuildReleased(string commit) => StartProcess("nice", new ProcessSettings
{
    Arguments = $"-n 19 tests/Released/build.sh {commit}",
    RedirectStandardOutput = true,
    RedirectStandardError = true,
});

record TestRun(string Project)
{
    public string Name { get; init; } = Project;

    public string Filter { get; init; }
}
