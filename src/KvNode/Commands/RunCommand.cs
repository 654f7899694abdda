using KvNode.Backup;
using KvNode.Hosting;
using KvNode.Logging;
using KvNode.Ring;
using KvNode.Settings;
using KvNode.Storage.Rocks;
using Microsoft.Extensions.Logging;

namespace KvNode.Commands;

/// <summary><c>akka-kv run</c>: one node, until a signal or a failure ends it.</summary>
internal static class RunCommand
{
    public static async Task<int> RunAsync(
        IEnumerable<string> files, IEnumerable<string> assignments, string? restore, bool endWithStdin)
    {
        NodeSettings settings;
        try
        {
            settings = NodeSettings.Read(ConfigLayers.Load(files, assignments));
            if (restore is not null)
                BackupProvider.Check(settings);
            if (!settings.Database.IsPostgres)
                RocksLibrary.BeginLoading();
        }
        catch (SettingsException e)
        {
            await Console.Error.WriteLineAsync(e.Message);
            return ExitCode.BadUsage;
        }

        using var loggers = HostLoggers.Create(settings.Log);
        var log = loggers.CreateLogger(typeof(RunCommand));
        try
        {
            NodeLog.Configuration(log, EffectiveConfig.Describe(settings.Config));
            if (RetiredKeys.In(settings.Config) is { Count: > 0 } retired)
                NodeLog.Retired(log, string.Join('\n', retired));
            if (UnknownKeys.Unused(settings.Config, ConfigLayers.Reference) is { Count: > 0 } unused)
                NodeLog.Unused(log, string.Join('\n', unused));
            using var signal = new StopSignal();
            if (restore is not null && !Restore(Path.GetFullPath(restore), settings, signal, log))
                return ExitCode.CleanStop;
            return await ServeAsync(settings, endWithStdin, signal, loggers, log);
        }
        catch (Exception e) when (StartFault.In(settings.Config, e) is { } fault)
        {
            NodeLog.Misconfigured(log, fault);
            return ExitCode.BadUsage;
        }
        catch (Exception e)
        {
            NodeLog.Failed(log, e, StartFault.CauseOf(e).Message);
            return ExitCode.Failure;
        }
    }

    /// <returns>False when a signal came first.</returns>
    private static bool Restore(string backup, NodeSettings settings, StopSignal signal, ILogger log)
    {
        var time = TimeProvider.System;
        var run = new RestoreRun(
            backup, settings.DataFolder, settings.Storage, settings.Clock,
            new CopyProgress(log, time, () => signal.WasGiven));
        try
        {
            var manifest = run.Restore(time.GetUtcNow());
            BackupLog.Restored(log, backup, manifest.Node, manifest.Time, manifest.Entries);
            if (NodeAddress.Canonical(manifest.Node) != settings.Address && settings.RemotePort != 0)
                BackupLog.OtherNode(log, manifest.Node, settings.Address);
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    private static async Task<int> ServeAsync(
        NodeSettings settings, bool endWithStdin, StopSignal signal, ILoggerFactory loggers, ILogger log)
    {
        if (endWithStdin)
            _ = signal.TakeEndOfInputAsync();
        HaveTwoPoolThreads();

        var starting = NodeHost.StartAsync(settings, loggers, TimeProvider.System);
        // A signal during the start ends the process at once: nothing was served yet.
        if (await Task.WhenAny(starting, signal.Given) != starting)
            return ExitCode.CleanStop;
        await using var node = await starting;
        NodeLog.Ready(log, string.Join(", ", node.Urls));

        if (await Task.WhenAny(signal.Given, node.WhenEnded) != signal.Given)
        {
            NodeLog.EndedByItself(log);
            return ExitCode.Failure;
        }

        NodeLog.Stopping(log, await signal.Given);
        await node.StopAsync();
        NodeLog.Stopped(log);
        return ExitCode.CleanStop;
    }

    /// <summary>
    /// One thread of the pool may wait for a disk, as when a replica reads the state. With one processor it would be
    /// the only one, and the pool adds another only after half a second in which nothing went on.
    /// </summary>
    private static void HaveTwoPoolThreads()
    {
        ThreadPool.GetMinThreads(out var workers, out var completions);
        ThreadPool.SetMinThreads(Math.Max(workers, 2), completions);
    }
}
