using System.CommandLine;
using System.Net;
using KvBench;
using KvBench.Comparison;
using KvBench.Following;
using KvBench.Grid;
using KvBench.Growth;
using KvBench.Overload;
using KvBench.Queues;
using KvBench.Rates;
using KvBench.Snapshots;
using KvBench.Transfers;
using KvBench.Volume;

// The nodes are on this machine, whatever http_proxy says.
HttpClient.DefaultProxy = new WebProxy();
Wire.UseOneThread();

var root = ComparisonCommand.Create();
Command[] careful =
[
    RateCommand.Create(), OverloadCommand.Create(), TransferCommand.Create(), QueueCommand.Create(),
    GrowthCommand.Create(), VolumeCommand.Create(), SnapshotCommand.Create(), FollowCommand.Create(),
    GridCommand.Create(),
];
foreach (var command in careful.Concat(Subcommands.All))
    root.Add(command);
var invocation = root.Parse(args);
// After Ctrl+C these need time to end their servers, of which a paused one does not act on the signal.
if (careful.Concat(careful.SelectMany(command => command.Subcommands)).Append(root)
    .Contains(invocation.CommandResult.Command))
{
    invocation.InvocationConfiguration.ProcessTerminationTimeout = TimeSpan.FromSeconds(30);
}

return await invocation.InvokeAsync();
