// Decides which tests run side by side. Tests of real nodes wait a lot, so two jobs at a time fill two cores; a third would
// make nodes miss their deadlines. What only computes runs in the background, at the lowest priority.

using System.Collections.Concurrent;
using Threads = System.Threading.Tasks;

const string ResultsFolder = "artifacts/test-results";

// Filters of `dotnet test`. tests/KvTesting/Needs gives the traits.
const string NeedsMore = "Needs=More";
const string NeedsOnlySdk = "Needs!=More";
const string DefaultLimits = ".Defaults.";
const string ManyRings = "KvCluster.Tests.Health.";
var onThisSystem = $"NotOn!={(OperatingSystem.IsWindows() ? "Windows" : OperatingSystem.IsMacOS() ? "MacOS" : "Linux")}";

// None of these can run without a browser.
const string BrowserTests = "KvWeb.Tests";

string[] releasedCommits = ["f1ccff8", "7476095", "378cccb", "1a02457", "ffebee5"];

string[] onlyCompute =
    ["KvSimulation.Tests", "Style.Tests", "KvHistory.Tests", "KvMutants.Tests", "Simulator.Tests", "KvMessages.Tests"];

// The longest first.
string[] withRings =
    ["KvCluster.Tests", "KvNode.MultiNode", BrowserTests, "KvClient.Tests", "KvCoordination.Tests", "KvExtensions.Tests"];

var isPublished = false;

// The tests that need only the SDK.
void RunBasicTests(string only, bool isQuick)
{
    var projects = TestProjects(only).Where(project => !isQuick || !withRings.Contains(project)).ToList();
    projects.Remove(BrowserTests);
    var filter = $"{NeedsOnlySdk}&FullyQualifiedName!~{DefaultLimits}";
    var (rings, others) = (withRings.Intersect(projects), projects.Except(withRings).Except(onlyCompute));
    var computing = new ConcurrentQueue<string>(onlyCompute.Intersect(projects));
    var background = Threads.Task.Run(Compute);
    var published = Threads.Task.Run(() =>
    {
        if (rings.Any())
            PublishForTests();
    });
    var withoutRings = Threads.Task.Run(() => others.ToList().ForEach(project => Test(project, project, filter)));
    InTwoLanes(
        [published], [published, withoutRings],
        rings.Select(project => (Action)(() => Test(project, project, filter))).Append(Compute));
    background.Wait();

    // Last and alone: these nodes would take the stalls that other tests cause for failures.
    if (projects.Contains("KvCluster.Tests"))
        Test("KvCluster.Tests", "KvCluster.Tests.Defaults", $"FullyQualifiedName~{DefaultLimits}");

    void Compute()
    {
        while (computing.TryDequeue(out var project))
            Test(project, project, filter, inBackground: true);
    }
}

// The tests that need root, tools, packages, older releases or much time.
void RunOtherTests(string only)
{
    var projects = TestProjects(only).Where(HasNeeds).ToList();
    var needsBuilds = projects.Contains("KvCluster.Tests");
    var installed = Threads.Task.Run(() => phases.Time("install tools", InstallTools));
    PublishForTests();
    var built = Threads.Task.Run(() =>
    {
        if (!needsBuilds)
            return;
        phases.Time("pack", Pack);
        installed.Wait();
        phases.Time("build released commits", () => Array.ForEach(releasedCommits, BuildReleased));
        Test("KvCluster.Tests", "KvCluster.Tests.Builds", "Needs=Packages|Needs=Releases");
    });
    var computing = new ConcurrentQueue<string>(onlyCompute.Intersect(projects));
    var background = Threads.Task.Run(Compute);
    InTwoLanes(
        [installed], [installed, built],
        withRings.Intersect(projects).Union(projects).Except(onlyCompute)
            .Select(project => (Action)(() => Test(project, $"{project}.More", FilterOf(project)))));

    // Beside no other ring: a table of faults runs up to five at once, and would starve the tests of the other lane.
    if (needsBuilds)
        Test("KvCluster.Tests", "KvCluster.Tests.Health", $"FullyQualifiedName~{ManyRings}");
    Compute();
    background.Wait();

    void Compute()
    {
        installed.Wait();
        while (computing.TryDequeue(out var project))
            Test(project, $"{project}.More", FilterOf(project), inBackground: true);
    }

    string FilterOf(string project) => project switch
    {
        BrowserTests => "",
        "KvCluster.Tests" => $"{NeedsMore}&Needs!=Packages&Needs!=Releases&FullyQualifiedName!~{ManyRings}",
        _ => NeedsMore,
    };
}

// Compiling the node ahead takes less time than its processes would spend on compiling.
void PublishForTests()
{
    if (!isPublished)
        phases.Time("compile the node ahead", () => Publish("KvNode", PublishedNode));
    isPublished = true;
}

void InstallTools()
{
    var exit = StartProcess("tests/install.sh");
    if (exit != 0)
        throw new CakeException($"tests/install.sh ended with status {exit}");
}

// Each lane begins when what it waits for has ended, and takes the next job that is left.
void InTwoLanes(Threads.Task[] beforeFirst, Threads.Task[] beforeSecond, IEnumerable<Action> jobs)
{
    var queue = new ConcurrentQueue<Action>(jobs);
    Threads.Task.WaitAll(Lane(beforeFirst), Lane(beforeSecond));

    Threads.Task Lane(Threads.Task[] earlier) => Threads.Task.Run(() =>
    {
        Threads.Task.WaitAll(earlier);
        while (queue.TryDequeue(out var job))
            job();
    });
}

// All below tests/ are, by tests/Directory.Build.props, unless they say that they are not.
IEnumerable<FilePath> TestProjectFiles() => (GetFiles("tests/*/*.csproj") + GetFiles("tests/Simulation/*/*.csproj"))
    .Where(file => !System.IO.File.ReadAllText(file.FullPath).Contains("<IsTestProject>false</IsTestProject>"));

List<string> TestProjects(string only)
{
    var names = TestProjectFiles().Select(file => file.GetFilenameWithoutExtension().ToString());
    return names.Where(name => name.Contains(only)).Order().ToList() is [_, ..] projects
        ? projects
        : throw new CakeException($"No test project has '{only}' in its name");
}

DirectoryPath FolderOf(string project) =>
    TestProjectFiles().Single(file => file.GetFilenameWithoutExtension().ToString() == project).GetDirectory();

// A run without any test counts as a failure, so none is started.
bool HasNeeds(string project) => System.IO.Directory
    .EnumerateFiles(FolderOf(project).FullPath, "*.cs", SearchOption.AllDirectories)
    .Any(file => System.IO.File.ReadAllText(file).Contains("Needs(Need."));

void Test(string project, string name, string filter, bool inBackground = false)
{
    // The assembly, not the project, whose files a packing may be rewriting.
    var assembly = GetSubDirectories($"{FolderOf(project)}/bin/{Configuration}").Single().CombineWithFilePath($"{project}.dll");
    var trx = $"{ResultsFolder}/{name}.trx";
    if (FileExists(trx))
        DeleteFile(trx);
    string[] arguments =
    [
        "test", assembly.FullPath, "--filter", filter == "" ? onThisSystem : $"({filter})&{onThisSystem}",
        // On a slow machine, a background test hardly runs until the others have ended.
        $"--blame:CollectHangDump;HangDumpType=None;TestTimeout={(inBackground ? "60m" : "5m")}",
        "--logger", $"trx;LogFileName={name}.trx",
        "--results-directory", MakeAbsolute(Directory(ResultsFolder)).FullPath,
    ];
    (int Exit, List<string> Output) run = default;
    var time = phases.Time(
        inBackground ? $"{name}, in the background" : name, () => run = DotNet(arguments, inBackground));
    var counts = results.Add(name, trx, run.Exit, run.Output, inBackground);
    Console.WriteLine($"{name} ({time.TotalSeconds:0} s): {counts}");
}

// Only to save the tests' time. If it fails, those that need the build try again, and report or skip.
void BuildReleased(string commit) => StartProcess("tests/Released/build.sh", new ProcessSettings
{
    Arguments = commit,
    RedirectStandardOutput = true,
    RedirectStandardError = true,
});
