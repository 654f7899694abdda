using System.CommandLine;
using System.Text.Json;
using KvMessages.Admin;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>The palette <c>kv</c>: the store's own commands.</summary>
internal sealed class KvPalette(KvSources sources)
{
    /// <summary>The reporter replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly Operand _key = new("key", "the key", isRequired: true, "--key", "-k");
    private readonly Operand _peer = new("node", "show only this peer, given as host:port", false, "--peer", "-p");
    private readonly Operand _folder =
        new("folder", "an empty or new folder on the node's machine, as an absolute path", isRequired: true, "--to");

    private readonly Option<bool> _allReplicas =
        new("--all-replicas") { Description = "show the entry of every replica", Arity = ArgumentArity.Zero };

    private readonly CheckOption _check = new();

    private TimeSpan Timeout => sources.Settings.ReportTimeout + Grace;

    public Command Create() => new("kv", "Status and maintenance of the store")
    {
        new NodeCommand("status", "Shows the state of each node, and the ring's verdict",
            (given, _) => TellAndCheckAsync(given, FormFor(given), ClusterTables.Status)) { _check }.ForMonitors(),
        new NodeCommand("ring", "Shows the distribution of partitions and the ring's version",
            (given, _) => TellOfClusterAsync(given, ClusterTables.Ring)).ForMonitors(),
        new NodeCommand("owners", "Lists a key's replicas in preference order",
            (given, _) => TellOfKeyAsync(given, KeyTables.Owners)) { _key }.ForReadersOf(_key),
        new NodeCommand("get", "Shows the version, time and size of a key's newest entry",
            (given, _) => TellOfKeyAsync(given, given.GetValue(_allReplicas) ? KeyTables.Replicas : KeyTables.Newest))
            { _key, _allReplicas }.ForReadersOf(_key),
        new NodeCommand("hints", "Shows each node's hint totals and pending hints",
            (given, _) => TellOfClusterAsync(given, ClusterTables.Hints)).ForMonitors(),
        new NodeCommand("health", "Shows how the nodes see each other",
            (given, _) => TellAndCheckAsync(
                given, DescribeCluster.Instance, cluster => ClusterTables.Health(cluster, _peer.In(given))))
            { _peer, _check }.ForMonitors(),
        new NodeCommand("flush", "Flushes this node's memtables to disk", (_, end) => FlushAsync(end)),
        new NodeCommand("backup", "Backs up this node while it keeps serving",
            (given, _) => BackUp(_folder.In(given)!)) { _folder },
    };

    private static Answer AnswerOf(ClusterReport report, Func<ClusterReport, string> show) =>
        new(show(report), JsonSerializer.Serialize(report, AdminJson.Default.ClusterReport));

    /// <summary>For a table that shows no peers. JSON has the whole report.</summary>
    private static DescribeCluster FormFor(ParseResult given) => new() { IsBrief = NodeCommand.JsonIn(given) is null };

    private async Task<Answer> TellOfClusterAsync(ParseResult given, Func<ClusterReport, string> show) =>
        AnswerOf(await AskAsync<ClusterReport>(FormFor(given)), show);

    private async IAsyncEnumerable<Answer> TellAndCheckAsync(
        ParseResult given, DescribeCluster form, Func<ClusterReport, string> show)
    {
        var report = await AskAsync<ClusterReport>(form);
        yield return AnswerOf(report, show) with
        {
            ForAdmins = report.HasMoreForAdmins ? AnswerOf(report.ForAdmins(), show) : null,
        };
        _check.ThrowIfUnhealthy(given, report);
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
                $"the flush did not finish within {Display.Duration(limit)} and continues; see the node's log");
        }
        catch (AskTimeoutException e)
        {
            throw new CommandFailedException($"{e.Message}; see the node's log");
        }

        var took = sources.Time.GetElapsedTime(began);
        return new Answer(
            $"Flushed {Display.Bytes(bytes)} from memory to the entry table in {Display.Duration(took)}",
            JsonSerializer.Serialize(new { bytes, milliseconds = took.TotalMilliseconds }));
    }

    private Task<Answer> BackUp(string folder) => Path.IsPathFullyQualified(folder)
        ? sources.BackUp(folder)
        : throw new CommandFailedException($"{folder} is not an absolute path; the folder is on the node's machine");

    private async Task<T> AskAsync<T>(AdminRequest request)
    {
        try
        {
            return await sources.Reporter.Ask<T>(request, Timeout);
        }
        catch (AskTimeoutException)
        {
            throw new CommandFailedException(
                $"no report within {Display.Duration(Timeout)}: the node is overloaded or stopping");
        }
    }
}
