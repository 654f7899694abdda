#load "build/usage.cake"
#load "build/dotnet.cake"
#load "build/pack.cake"
#load "build/archive.cake"
#load "build/suite.cake"
#load "build/results.cake"

// Public targets only compose; what they do is in the tasks that start with an underscore.
// build.sh and build.cmd are the way to call them. After `run` and `bench`, they start what was built.

const string Solution = "Akka.Kv.sln";
const string Configuration = "Release";

var target = Argument("target", "build");
var results = new TestResults();
var runsOtherTests = target == "test" && (HasArgument("all") || HasArgument("rest"));

// Compilers and tests end before profiling their hot code pays off, and spend much of their time writing new code.
// They recompile only what was called 0x400 times.
Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
Environment.SetEnvironmentVariable("DOTNET_EnableWriteXorExecute", "0");
Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "400");

Task("_install-tools").WithCriteria(runsOtherTests).Does(() =>
{
    if (!OperatingSystem.IsLinux())
        Refuse("The tests that --all and --rest add need Linux: leave that option out, or run them there.");
    var exit = StartProcess("tests/install.sh");
    if (exit != 0)
        throw new CakeException($"tests/install.sh ended with status {exit}");
});

Task("_restore").Does(() => DotNetRestore(Solution, new() { Verbosity = DotNetVerbosity.Quiet }));

// The analyzers take half of a build's time. Only the tests that need nothing but the SDK do without them.
var lints = target != "test" || runsOtherTests;

Task("_compile").IsDependentOn("_restore").Does(() => DotNetBuild(Solution, new()
{
    Configuration = Configuration,
    NoRestore = true,
    MSBuildSettings = new DotNetMSBuildSettings().WithProperty("RunAnalyzers", lints ? "true" : "false"),
    NoLogo = true,
    Verbosity = DotNetVerbosity.Quiet,
}));

Task("_node").Does(() => DotNetBuild("src/KvNode", new()
{
    Configuration = Configuration,
    NoLogo = true,
    Verbosity = DotNetVerbosity.Quiet,
}));

Task("_run-tests").IsDependentOn("_install-tools").IsDependentOn("_compile").Does(() =>
{
    if (!HasArgument("rest"))
        RunBasicTests(Argument("only", ""), HasArgument("quick"));
    if (runsOtherTests)
        RunOtherTests(Argument("only", ""));
});

Task("_publish").WithCriteria(!HasArgument("runtime")).Does(() => Publish("KvNode", PublishedNode));

Task("_pack").IsDependentOn("_publish").Does(() =>
{
    if (HasArgument("runtime"))
        PlatformsOf(Context.Arguments.GetArguments("runtime")).ForEach(PackArchive);
    else
        Pack();
});

Task("build").IsDependentOn("_compile");
Task("run").IsDependentOn("_node");
Task("bench").IsDependentOn("_compile").IsDependentOn("_publish");
Task("test").IsDependentOn("_run-tests");
Task("pack").IsDependentOn("_pack");

if (target.StartsWith('_') || !Tasks.Any(task => task.Name == target))
    Refuse(Usage);

RunTarget(target);

if (target == "test")
{
    results.Print();
    // Not an exception: Cake would print it below the line that has to be the last.
    Environment.Exit(results.IsSuccess ? 0 : 1);
}
