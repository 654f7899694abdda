using System.CommandLine;
using System.Net;
using KvBench;
using KvBench.Batches;
using KvBench.Comparison;
using KvBench.Conditions;
using KvBench.Listing;
using KvBench.Moves;
using KvBench.OpenLoop;
using KvBench.Outage;
using KvBench.Profiling;
using KvBench.Routing;
using KvBench.Secure;
using KvBench.Shapes;
using KvBench.Storage;
using KvBench.Watches;

// The nodes are on this machine, whatever http_proxy says.
HttpClient.DefaultProxy = new WebProxy();

var seconds = new Option<int>("--seconds") { Description = "length of each run", DefaultValueFactory = _ => 10 };
var connections = new Option<int>("--connections") { Description = "open connections", DefaultValueFactory = _ => 64 };
var rounds =
    new Option<int>("--rounds") { Description = "how often each load is measured", DefaultValueFactory = _ => 3 };
var output = new Option<string?>("--output") { Description = "also write the result to this Markdown file" };

var profile = new Command("profile", "where PUT and GET spend their processor time and memory; needs perf")
{
    seconds, connections, output,
};

var storage = StorageCommand.Create([seconds, connections, rounds, output], Options, RepositoryRoot, Report);
var outage = OutageCommand.Create([seconds, connections, output], Options, RepositoryRoot, Report);

var root = ComparisonCommand.Create(output, RepositoryRoot, Report);
Command[] commands =
[
    profile, storage, outage,
    BatchCommand.Create(output, RepositoryRoot, Report),
    WatchCommand.Create(output, RepositoryRoot, Report),
    ShapeCommand.Create(output, RepositoryRoot, Report),
    SecureCommand.Create(output, RepositoryRoot, Report),
    RoutingCommand.Create(output, RepositoryRoot, Report),
    ListingCommand.Create(output, RepositoryRoot, Report),
    ConditionCommand.Create(output, RepositoryRoot, Report),
    .. OpenLoopCommands.Create(output, RepositoryRoot, Report),
    .. MoveCommands.Create(output, RepositoryRoot, Report),
];
foreach (var command in commands)
    root.Add(command);
profile.SetAction(async parsed =>
{
    using var profiler = new Profiler(Options(parsed), RepositoryRoot());
    await Report(parsed, await profiler.Run());
});

var invocation = root.Parse(args);
// After Ctrl+C the comparison needs time to end its servers: a paused one does not act on the signal.
if (invocation.CommandResult.Command == root)
    invocation.InvocationConfiguration.ProcessTerminationTimeout = TimeSpan.FromSeconds(30);
return await invocation.InvokeAsync();

BenchOptions Options(ParseResult parsed) =>
    new(parsed.GetValue(seconds), parsed.GetValue(connections), parsed.GetValue(rounds));

async Task Report(ParseResult parsed, string text)
{
    Console.WriteLine(text);
    if (parsed.GetValue(output) is { } file)
        await File.WriteAllTextAsync(file, text);
}

static string RepositoryRoot() => Repository.Root;
