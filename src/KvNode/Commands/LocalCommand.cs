using KvNode.Hosting;
using KvPlatform;

namespace KvNode.Commands;

/// <summary><c>akka-kv local</c>: a cluster on this machine, one process per node, until a signal ends it.</summary>
internal static class LocalCommand
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(10);

    /// <param name="restore">The arguments that name a snapshot for every node; empty without one.</param>
    public static async Task<int> RunAsync(
        int nodes, IReadOnlyList<string> files, IReadOnlyList<string> assignments, bool secure, string[] restore)
    {
        var now = TimeProvider.System.GetUtcNow();
        LocalCluster cluster;
        try
        {
            cluster = await LocalCluster.MakeAsync(nodes, files, assignments, secure, now);
        }
        catch (Exception e) when (e is SettingsException or IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync(e.Message);
            return e is SettingsException ? ExitCode.BadUsage : ExitCode.Failure;
        }

        // SIGHUP ends this process at once, except under nohup. The nodes then stop, because their input closes.
        using var signal = new StopSignal();
        var memory = ProcessLimits.Current.HeapLimit / cluster.Nodes.Count;
        var processes = cluster.Nodes
            .Select(node => NodeProcess.Start(node with { Arguments = [.. node.Arguments, .. restore] }, memory))
            .ToList();
        var limit = restore.Length > 0 ? Timeout.InfiniteTimeSpan : StartLimit;
        try
        {
            if (!await WaitUntilReadyAsync(processes, limit, signal))
                return signal.WasGiven ? ExitCode.CleanStop : ExitCode.Failure;
            await Console.Out.WriteLineAsync(LocalWelcome.Of(cluster, now));
            return await WatchAsync(processes, signal);
        }
        finally
        {
            await Task.WhenAll(processes.Select(process => process.StopAsync(StopLimit)));
            processes.ForEach(process => process.Dispose());
        }
    }

    private static async Task<bool> WaitUntilReadyAsync(List<NodeProcess> processes, TimeSpan limit, StopSignal signal)
    {
        var ready = Task.WhenAll(processes.Select(process => process.WaitUntilReadyAsync(limit)));
        return await Task.WhenAny(ready, signal.Given) == ready && (await ready).All(isReady => isReady);
    }

    /// <summary>Reports nodes that exit. The others keep serving, as a replicated store should.</summary>
    private static async Task<int> WatchAsync(List<NodeProcess> processes, StopSignal signal)
    {
        var running = processes.ToList();
        while (running.Count > 0)
        {
            var ended = Task.WhenAny(running.Select(process => process.Ended));
            if (await Task.WhenAny(ended, signal.Given) == signal.Given)
                return ExitCode.CleanStop;

            // A SIGTERM for the process group also reaches the nodes, which may exit before this process sees it.
            if (running.TrueForAll(EndedCleanly))
                return ExitCode.CleanStop;

            foreach (var process in running.Where(process => process.Ended.IsCompleted))
            {
                await Console.Error.WriteLineAsync(
                    $"{process.Name} exited with code {await process.Ended}; any other nodes keep running");
            }

            running.RemoveAll(process => process.Ended.IsCompleted);
        }

        await Console.Error.WriteLineAsync("all nodes have exited");
        return ExitCode.Failure;
    }

    private static bool EndedCleanly(NodeProcess process) =>
        process.Ended is { IsCompletedSuccessfully: true, Result: ExitCode.CleanStop };
}
