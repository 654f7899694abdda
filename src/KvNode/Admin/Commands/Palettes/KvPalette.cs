using System.CommandLine;
using System.Text.Json;
using Akka.Actor;
using KvMessages;
using KvMessages.Admin;

namespace KvNode.Admin.Commands.Palettes;

/// <summary>The palette <c>kv</c>: the store's own commands.</summary>
internal sealed class KvPalette(KvSources sources)
{
    /// <summary>The reporter replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly Operand _key = new("key", "the key", isRequired: true, "--key", "-k");
    private readonly Operand _peer = new("node", "only how they see this one, as host:port", false, "--peer", "-p");
    private readonly Operand _folder =
        new("folder", "an empty or new folder on the node's machine, as a full path", isRequired: true, "--to");

    private readonly Option<bool> _allReplicas =
        new("--all-replicas") { Description = "what each replica holds instead", Arity = ArgumentArity.Zero };

    private TimeSpan Patience => sources.Settings.ReportTimeout + Grace;

    public Command Create() => new("kv", "The store's own commands")
    {
        new NodeCommand("status", "Shows all nodes, a line each", (_, _) => TellOfClusterAsync(ClusterTables.Status))
            .ForMonitors(),
        new NodeCommand("ring", "Shows how the partitions are shared out, and the ring's version",
            (_, _) => TellOfClusterAsync(ClusterTables.Ring)).ForMonitors(),
        new NodeCommand("owners", "Shows which nodes are a key's replicas, the first one first",
            (given, _) => TellOfKeyAsync(given, KeyTables.Owners)) { _key }.ForReadersOf(_key),
        new NodeCommand("get", "Shows version, time and size of the newest entry that is held of a key",
            (given, _) => TellOfKeyAsync(given, given.GetValue(_allReplicas) ? KeyTables.Replicas : KeyTables.Newest))
            { _key, _allReplicas }.ForReadersOf(_key),
        new NodeCommand("hints", "Shows what the nodes keep for others that have missed it",
            (_, _) => TellOfClusterAsync(ClusterTables.Hints)).ForMonitors(),
        new NodeCommand("health", "Shows how the nodes see each other",
            (given, _) => TellOfClusterAsync(cluster => ClusterTables.Health(cluster, _peer.In(given)))) { _peer }
            .ForMonitors(),
        new NodeCommand("flush", "Brings what this node has in memory to its disk", (_, end) => FlushAsync(end)),
        new NodeCommand("backup", "Copies this node's data while it serves",
            (given, _) => BackUp(_folder.In(given)!)) { _folder },
    };

    private async Task<Answer> TellOfClusterAsync(Func<ClusterReport, string> show)
    {
        var report = await AskAsync<ClusterReport>(DescribeCluster.Instance);
        return new Answer(show(report), JsonSerializer.Serialize(report, AdminJson.Default.ClusterReport));
    }

    private async Task<Answer> TellOfKeyAsync(ParseResult given, Func<KeyReport, string> show)
    {
        if (!Key.TryFrom(_key.In(given), out var key, out var error))
            throw new CommandFailedException(error);
        var report = await AskAsync<KeyReport>(new InspectKey(key));
        return new Answer(show(report), JsonSerializer.Serialize(report, AdminJson.Default.KeyReport));
    }

    private async Task<Answer> FlushAsync(CancellationToken end)
    {
        var limit = sources.Settings.FlushTimeout;
        var bytes = (await AskAsync<NodeReport>(DescribeNode.Instance)).Storage.MemtableBytes;
        var began = sources.Time.GetTimestamp();
        try
        {
            await sources.Flush(end).WaitAsync(limit, sources.Time, end);
        }
        catch (TimeoutException)
        {
            throw new CommandFailedException(
                $"not all was flushed within {Quantity.Duration(limit)}: it goes on, see the node's log");
        }

        var took = sources.Time.GetElapsedTime(began);
        return new Answer(
            $"{Quantity.Bytes(bytes)} were flushed from memory to the entry table in {Quantity.Duration(took)}",
            JsonSerializer.Serialize(new { bytes, milliseconds = took.TotalMilliseconds }));
    }

    private Task<Answer> BackUp(string folder) => Path.IsPathFullyQualified(folder)
        ? sources.BackUp(folder)
        : throw new CommandFailedException($"{folder} is no full path: the folder is on the node's machine");

    private async Task<T> AskAsync<T>(AdminRequest request)
    {
        try
        {
            return await sources.Reporter.Ask<T>(request, Patience);
        }
        catch (AskTimeoutException)
        {
            throw new CommandFailedException(
                $"the node has made no report within {Quantity.Duration(Patience)}: it has too much to do, or stops");
        }
    }
}
