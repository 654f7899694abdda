#load "build/dotnet.cake"
#load "build/pack.cake"
#load "build/suite.cake"
#load "build/results.cake"

// Public targets only compose; what they do is in the tasks that start with an underscore. build.sh is the way to call them.

const string Solution = "Akka.Kv.sln";
const string Configuration = "Release";

var target = Argument("target", "build");
var results = new TestResults();

Task("_restore").Does(() => DotNetRestore(Solution, new() { Verbosity = DotNetVerbosity.Quiet }));

// The analyzers take half of a build's time. Only the tests that need nothing but the SDK do without them.
var lints = target != "test" || HasArgument("all") || HasArgument("rest");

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

Task("_run-tests").IsDependentOn("_compile").Does(() =>
{
    if (!HasArgument("rest"))
        RunBasicTests(Argument("only", ""), HasArgument("quick"));
    if (HasArgument("rest") || HasArgument("all"))
        RunOtherTests(Argument("only", ""));
});

Task("_publish").Does(() => Publish("KvNode", PublishedNode));

Task("build").IsDependentOn("_compile");
Task("node").IsDependentOn("_node");
Task("bench").IsDependentOn("_compile").IsDependentOn("_publish");
Task("test").IsDependentOn("_run-tests");
Task("pack").IsDependentOn("_publish").Does(() => Pack());

RunTarget(target);

if (target == "test")
{
    results.Print();
    // Not an exception: Cake would print it below the line that has to be the last.
    Environment.Exit(results.IsSuccess ? 0 : 1);
}
