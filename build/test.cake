// Turns the options of `test` into the parts of the suite that it runs.

string[] testModes = ["gate", "all", "rest", "area"];

var isFirstTierAlone = !testModes.Any(mode => HasArgument(mode)) && !HasArgument("only");
var testsWithAnalyzers = HasArgument("gate") || HasArgument("all") || HasArgument("rest");

string AreaNames() => string.Join(", ", Tiers.Areas.Keys);

void CheckTestOptions()
{
    if (HasArgument("gate") && testModes.Count(mode => HasArgument(mode)) > 1)
        Refuse("--gate is a fixed set of tests: use it without --all, --rest and --area.");
    if (HasArgument("area")
        && !(Context.Arguments.GetArguments("area").ToList() is [{ } name] && Tiers.Areas.ContainsKey(name)))
        Refuse($"--area takes one of these names: {AreaNames()}.");
    if (!OperatingSystem.IsLinux() && (HasArgument("all") || HasArgument("rest") || HasArgument("area")))
        Refuse("The tests of --all, --rest and --area need Linux: use --gate, or run them there.");
}

// A solution filter. The projects that these refer to are built with them.
string WriteFirstTierSolution()
{
    const string Path = "artifacts/first-tier.slnf";
    var projects = Tiers.First.Keys.Select(project => $@"tests\{project}\{project}.csproj");
    var content = new { solution = new { path = $"../{Solution}", projects } };
    EnsureDirectoryExists("artifacts");
    System.IO.File.WriteAllText(Path, System.Text.Json.JsonSerializer.Serialize(content));
    return Path;
}

void RunTests()
{
    var projects = TestProjects(Argument("only", ""));
    if (HasArgument("area"))
    {
        RunOtherTests(projects, Tiers.Areas[Argument<string>("area")]);
        return;
    }

    if (!HasArgument("rest"))
        RunFirstTier(projects);
    if (!isFirstTierAlone)
        RunBasicTests(HasArgument("quick") ? projects.Except(withRings).ToList() : projects);
    if (HasArgument("all") || HasArgument("rest"))
        RunOtherTests(projects, Tiers.All);
    else if (HasArgument("gate") && OperatingSystem.IsLinux())
        RunOtherTests(projects, Tiers.Gate);
}

void PrintTestReport()
{
    if (testModes.Any(mode => HasArgument(mode)))
    {
        phases.Print();
        results.PrintSlowest(20);
    }

    if (isFirstTierAlone)
        Console.WriteLine("These were the quick tests. --gate adds rings of nodes, the simulation and the analyzers.");
    else if (HasArgument("gate") && OperatingSystem.IsLinux())
        Console.WriteLine($"The gate left out these areas: {AreaNames()}. Run one with --area NAME, or use --all.");
    else if (HasArgument("gate"))
        Console.WriteLine("The gate left out all tests that need more than the SDK, since they need Linux.");
    results.Print();
}
