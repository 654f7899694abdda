using System.CommandLine;
using System.Runtime.CompilerServices;
using System.Text.Json;
using KvMessages.Admin;
using KvNode.Admin.Moves;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>kv can-stop</c>: asks the <see cref="StopRules"/> about a node, or all nodes of a zone.</summary>
internal sealed class CanStopCommand(MoveSources sources)
{
    private readonly Argument<string[]> _node =
        Addresses.Argument("address", "host:remote-port of the node [default: this one]", ArgumentArity.ZeroOrOne);

    private readonly Option<string?> _zone = ZoneOption.One("--zone", "check all nodes of this zone together");

    private readonly Option<bool> _wait = new("--wait")
    {
        Description = "wait until the node or zone can stop",
        Arity = ArgumentArity.Zero,
    };

    public Command Create()
    {
        var command = new NodeCommand(
            "can-stop", "Checks that every partition keeps an intact majority without a node or zone", RunAsync)
            { _node, _zone, _wait };
        command.Validators.Add(given =>
        {
            if (given.GetResult(_zone) is not null && given.GetResult(_node) is { Tokens.Count: > 0 })
                given.AddError("give either an address or --zone, not both");
        });
        return command.ForMonitors();
    }

    private async IAsyncEnumerable<Answer> RunAsync(ParseResult given, [EnumeratorCancellation] CancellationToken end)
    {
        var node = given.GetValue(_node) is [var named] ? named : sources.Self.Address;
        var zone = given.GetValue(_zone);
        var subject = zone is null ? node : $"zone {zone}";
        string? told = null;
        var (nodes, verdict) = await JudgeAsync(node, zone, end);
        while (verdict.Refusal is { } refusal)
        {
            if (verdict.IsFinal || !given.GetValue(_wait))
                throw new CommandFailedException($"{subject} cannot stop: {refusal}");
            if (refusal != told && NodeCommand.JsonIn(given) is null)
                yield return new Answer($"{subject} cannot stop yet: {refusal}");
            told = refusal;
            await sources.PauseAsync(end);
            (nodes, verdict) = await JudgeAsync(node, zone, end);
        }

        var consent = $"{subject} can stop: every partition keeps an intact majority without";
        yield return zone is null
            ? new Answer($"{consent} it", JsonSerializer.Serialize(new { node, canStop = true }))
            : new Answer(
                $"{consent} {string.Join(", ", nodes)}", JsonSerializer.Serialize(new { zone, nodes, canStop = true }));
    }

    /// <summary>The survey comes last, since the report may wait for a silent node.</summary>
    private async Task<(string[], StopRules.Verdict)> JudgeAsync(string node, string? zone, CancellationToken end)
    {
        var cluster = await sources.DescribeBrieflyAsync(end);
        var nodes = zone is null ? [node] : NodesIn(zone, cluster);
        var verdict = StopRules.Judge(await sources.SurveyAsync(end), nodes, cluster);
        return (nodes, verdict with { IsFinal = verdict.IsFinal && !cluster.IsFoundingZones() });
    }

    private static string[] NodesIn(string zone, ClusterReport cluster)
    {
        var zones = cluster.NodesByZone();
        if (zones.Contains(zone))
            return [.. zones[zone]];
        throw new CommandFailedException($"zone {zone} is unknown. " + (zones.Count == 0
            ? "No node has a zone"
            : $"The nodes' zones are: {string.Join(", ", zones.Select(known => known.Key))}"));
    }
}
