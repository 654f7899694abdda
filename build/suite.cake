// Decides which tests run side by side. Tests of real nodes wait a lot, so two jobs at a time fill two cores; a third would
// make nodes miss their deadlines. What only computes runs in the background, at the lowest priority.

using System.Collections.Concurrent;
using Threads = System.Threading.Tasks;

const string ResultsFolder = "artifacts/test-results";

// JUnit files, written by the tests of KvCluster.Tests that run each client's own tests.
const string ClientReports = ResultsFolder + "/*.xml";

var defaultLimits = Filter.Name(".Defaults.");
var runAlone = Filter.Name("KvCluster.Tests.Health.") | Filter.Name(".JavaScript.FailoverTests.")
    | Filter.Name(".Python.FailoverTests.") | Filter.Name(".Go.FailoverTests.") | Filter.Name(".Go.SampleTests.");
var needsBuilds = Filter.Needs("Packages", "Releases");
var onThisSystem =
    !Filter.Trait("NotOn", OperatingSystem.IsWindows() ? "Windows" : OperatingSystem.IsMacOS() ? "MacOS" : "Linux");

// None of these can run without a browser.
const string BrowserTests = "KvWeb.Tests";

string[] onlyCompute =
    ["KvSimulation.Tests", "Style.Tests", "KvHistory.Tests", "KvMutants.Tests", "Simulator.Tests", "KvMessages.Tests"];

// The longest first.
string[] withRings =
[
    "KvCluster.Tests", "KvNode.MultiNode", "KvDeploy.Tests", BrowserTests, "KvClient.Tests", "KvCoordination.Tests",
    "KvExtensions.Tests", "KvContract.Tests",
];

var isPublished = false;

void RunFirstTier(List<string> projects) => InTwoLanes(
    [], [],
    Tiers.First.Keys.Intersect(projects)
        .Select(project => (Action)(() => Test(project, $"{project}.First", Tiers.FirstOf(project)))));

// The other tests that need only the SDK.
void RunBasicTests(List<string> candidates)
{
    var projects = candidates.Where(project => project != BrowserTests).ToList();
    var (rings, others) = (withRings.Intersect(projects), projects.Except(withRings).Except(onlyCompute));
    var computing = new ConcurrentQueue<string>(onlyCompute.Intersect(projects));
    var background = Threads.Task.Run(Compute);
    var published = Threads.Task.Run(() =>
    {
        if (rings.Any())
            PublishForTests();
    });
    var withoutRings = Threads.Task.Run(() => others.ToList().ForEach(project => TestRest(project)));
    InTwoLanes(
        [published], [published, withoutRings],
        rings.Select(project => (Action)(() => TestRest(project))).Append(Compute));
    background.Wait();

    // Last and alone: these nodes would take the stalls that other tests cause for failures.
    if (projects.Contains("KvCluster.Tests"))
        Test("KvCluster.Tests", "KvCluster.Tests.Defaults", Tiers.AfterFirstOf("KvCluster.Tests") & defaultLimits);

    void Compute()
    {
        while (computing.TryDequeue(out var project))
            TestRest(project, inBackground: true);
    }

    void TestRest(string project, bool inBackground = false)
    {
        var filter = Tiers.AfterFirstOf(project);
        Test(
            project, project, project == "KvCluster.Tests" ? filter & !defaultLimits : filter, inBackground,
            mayBeEmpty: Tiers.First.ContainsKey(project));
    }
}

// The tests that need root, tools, packages, older releases or much time.
void RunOtherTests(List<string> candidates, Selection selection)
{
    var projects = candidates.Where(HasNeeds).ToList();
    var hasProcesses = projects.Contains("KvCluster.Tests");
    DeleteFiles(ClientReports);
    var installed = Threads.Task.Run(() => phases.Time("install tools", () => InstallTools(selection.Tools)));
    if (withRings.Intersect(projects).Any())
        PublishForTests();
    var built = Threads.Task.Run(() =>
    {
        if (!hasProcesses)
            return;
        if (selection.Packs)
            phases.Time("pack", Pack);
        installed.Wait();
        foreach (var commit in selection.Releases)
            phases.Time($"build release {commit}", () => BuildReleased(commit));
        TestPart("KvCluster.Tests", "Builds", selection.Tests & needsBuilds & !runAlone);
    });
    var computing = new ConcurrentQueue<string>(onlyCompute.Intersect(projects));
    var background = Threads.Task.Run(Compute);
    InTwoLanes(
        [installed], [installed, built],
        withRings.Intersect(projects).Union(projects).Except(onlyCompute)
            .Select(project => (Action)(() => TestPart(project, "More", FilterOf(project)))));

    // Beside no other ring: a table of faults runs several at once, and would starve the tests of the other lane.
    // The failover of the JavaScript, Python and Go clients has the users' time limits.
    if (hasProcesses)
        TestPart("KvCluster.Tests", "Alone", selection.Tests & runAlone);
    Compute();
    background.Wait();
    // A run that was cut off leaves an empty file.
    foreach (var report in GetFiles(ClientReports).Where(report => FileSize(report) > 0))
        Console.WriteLine($"{report.GetFilenameWithoutExtension()}: {results.AddJUnit(report.FullPath)}");

    void Compute()
    {
        installed.Wait();
        while (computing.TryDequeue(out var project))
            TestPart(project, "More", selection.Tests, inBackground: true);
    }

    Filter FilterOf(string project) =>
        project == "KvCluster.Tests" ? selection.Tests & !needsBuilds & !runAlone : selection.Tests;

    void TestPart(string project, string part, Filter filter, bool inBackground = false) =>
        Test(project, $"{project}.{part}", filter, inBackground, mayBeEmpty: selection != Tiers.All);
}

// Compiling the node ahead takes less time than its processes would spend on compiling.
void PublishForTests()
{
    if (!isPublished)
        phases.Time("compile the node ahead", () => Publish("KvNode", PublishedNode));
    isPublished = true;
}

void InstallTools(string packages)
{
    var exit = StartProcess("tests/install.sh", packages);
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

void Test(string project, string name, Filter filter, bool inBackground = false, bool mayBeEmpty = false)
{
    // The assembly, not the project, whose files a packing may be rewriting.
    var assembly = GetSubDirectories($"{FolderOf(project)}/bin/{Configuration}").Single().CombineWithFilePath($"{project}.dll");
    var trx = $"{ResultsFolder}/{name}.trx";
    if (FileExists(trx))
        DeleteFile(trx);
    string[] arguments =
    [
        "test", assembly.FullPath, "--filter", (filter & onThisSystem).Text,
        // On a slow machine, a background test hardly runs until the others have ended.
        $"--blame:CollectHangDump;HangDumpType=None;TestTimeout={(inBackground ? "60m" : "5m")}",
        "--logger", $"trx;LogFileName={name}.trx",
        "--results-directory", MakeAbsolute(Directory(ResultsFolder)).FullPath,
    ];
    (int Exit, List<string> Output) run = default;
    var time = phases.Time(
        inBackground ? $"{name}, in the background" : name, () => run = DotNet(arguments, inBackground));
    if (mayBeEmpty && run.Exit == 0 && TestResults.IsEmpty(trx))
        return;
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
