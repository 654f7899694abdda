#load "build/usage.cake"
#load "build/programs.cake"
#load "build/phases.cake"
#load "build/pack.cake"
#load "build/javascript.cake"
#load "build/python.cake"
#load "build/archive.cake"
#load "build/go.cake"
#load "build/docs.cake"
#load "build/chart.cake"
#load "build/release.cake"
#load "build/upload.cake"
#load "build/filter.cake"
#load "build/tiers.cake"
#load "build/test.cake"
#load "build/suite.cake"
#load "build/results.cake"

// Public targets only compose; what they do is in the tasks that start with an underscore.
// build.sh and build.cmd are the way to call them. After `run` and `bench`, they start what was built.

const string Solution = "Akka.Kv.sln";
const string Configuration = "Release";

var target = Argument("target", "build");
var phases = new Phases();
var results = new TestResults();

// Compilers and tests end before profiling their hot code pays off, and spend much of their time writing new code.
// They recompile only what was called 0x400 times.
Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
Environment.SetEnvironmentVariable("DOTNET_EnableWriteXorExecute", "0");
Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "400");

if (target == "test")
    CheckTestOptions();

var toBuild = target == "test" && isFirstTierAlone ? WriteFirstTierSolution() : Solution;

Task("_restore").Does(() =>
{
    phases.Time("restore", () => DotNetRestore(toBuild, new() { Verbosity = DotNetVerbosity.Quiet }));
});

// The analyzers take half of a build's time.
var lints = target != "test" || testsWithAnalyzers;

Task("_compile").IsDependentOn("_restore").Does(() =>
{
    phases.Time("build", () => DotNetBuild(toBuild, new()
    {
        Configuration = Configuration,
        NoRestore = true,
        MSBuildSettings = new DotNetMSBuildSettings().WithProperty("RunAnalyzers", lints ? "true" : "false"),
        NoLogo = true,
        Verbosity = DotNetVerbosity.Quiet,
    }));
});

Task("_node").Does(() => DotNetBuild("src/KvNode", new()
{
    Configuration = Configuration,
    MSBuildSettings = new DotNetMSBuildSettings().WithProperty("RunAnalyzers", "false"),
    NoLogo = true,
    Verbosity = DotNetVerbosity.Quiet,
}));

Task("_run-tests").IsDependentOn("_compile").Does(RunTests);

Task("_publish").WithCriteria(!HasArgument("runtime")).Does(() => Publish("KvNode", PublishedNode));

Task("_pack").IsDependentOn("_publish").Does(() =>
{
    if (HasArgument("runtime"))
        PlatformsOf(Context.Arguments.GetArguments("runtime")).ForEach(platform => PackArchive(platform));
    else
        Pack();
});

Task("_pack-js").Does(() => PackJavaScript(PackageVersion(), Argument("output", "artifacts/js")));
Task("_pack-python").Does(() => PackPython(PackageVersion(), Argument("output", "artifacts/python")));
Task("_pack-go").Does(() => PackGo(PackageVersion(), Argument("output", "artifacts/go")));

Task("_docs").Does(() =>
{
    BuildSite();
    Console.WriteLine($"The site is in {Site}. To read it, run: dotnet tool exec {Docfx} -- serve {Site} --port 8000");
});

Task("_release").Does(PackRelease);
Task("_upload").Does(UploadRelease);

Task("build").IsDependentOn("_compile");
Task("run").IsDependentOn("_node");
Task("bench").IsDependentOn("_compile").IsDependentOn("_publish");
Task("test").IsDependentOn("_run-tests");
Task("pack").IsDependentOn("_pack");
Task("pack-js").IsDependentOn("_pack-js");
Task("pack-python").IsDependentOn("_pack-python");
Task("pack-go").IsDependentOn("_pack-go");
Task("docs").IsDependentOn("_docs");
Task("release").IsDependentOn("_release");
Task("upload").IsDependentOn("_upload");

if (target.StartsWith('_') || !Tasks.Any(task => task.Name == target))
    Refuse(Usage);

RunTarget(target);

if (target == "test")
{
    PrintTestReport();
    // Not an exception: Cake would print it below the line that has to be the last.
    Environment.Exit(results.IsSuccess ? 0 : 1);
}
