using System.CommandLine;
using System.Text.Json;
using KvMessages.Admin;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>kv slow</c>. It shows keys whatever their prefix, so it needs the role admin.</summary>
internal sealed class SlowCommand(RingSampling sampling)
{
    private const int UsualLimit = 20;
    private const int MaxLimit = 1000;

    private readonly Option<int?> _limit = CountOption.Of("--limit", "how many requests to show", UsualLimit, MaxLimit);

    public Command Create() =>
        new NodeCommand("slow", "Shows all nodes' latest slow requests, and where their time went", RunAsync)
            { _limit };

    private async Task<Answer> RunAsync(ParseResult given, CancellationToken end)
    {
        var slow = await sampling.CollectSlowAsync(given.GetValue(_limit) ?? UsualLimit, end);
        return slow.Nodes.Any(node => node.Reason is null)
            ? new Answer(SlowTables.Text(slow), JsonSerializer.Serialize(slow, AdminJson.Default.SlowReport))
            : throw new CommandFailedException($"no node has reported its slow requests{SlowTables.Missing(slow)}");
    }
}
