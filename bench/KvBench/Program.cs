using System.Net;
using KvBench;
using KvBench.Clients;
using KvBench.Comparison;

// The nodes are on this machine, whatever http_proxy says.
HttpClient.DefaultProxy = new WebProxy();
Wire.UseOneThread();

var root = ComparisonCommand.Create();
foreach (var command in Subcommands.All)
    root.Add(command);
var invocation = root.Parse(args);
// After Ctrl+C the comparison needs time to end its servers: a paused one does not act on the signal.
if (invocation.CommandResult.Command == root)
    invocation.InvocationConfiguration.ProcessTerminationTimeout = TimeSpan.FromSeconds(30);
return await invocation.InvokeAsync();
