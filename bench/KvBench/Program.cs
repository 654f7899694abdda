using System.Net;
using KvBench;
using KvBench.Comparison;
using KvBench.Transfers;

// The nodes are on this machine, whatever http_proxy says.
HttpClient.DefaultProxy = new WebProxy();
Wire.UseOneThread();

var (root, transfers) = (ComparisonCommand.Create(), TransferCommand.Create());
foreach (var command in Subcommands.All.Prepend(transfers))
    root.Add(command);
var invocation = root.Parse(args);
// After Ctrl+C a comparison needs time to end its servers: a paused one does not act on the signal.
if (invocation.CommandResult.Command == root || invocation.CommandResult.Command == transfers)
    invocation.InvocationConfiguration.ProcessTerminationTimeout = TimeSpan.FromSeconds(30);
return await invocation.InvokeAsync();
