using KvNode.Backup;
using KvNode.Hosting;
using KvNode.Logging;
using KvNode.Storage;
using KvPlatform;
using Microsoft.Extensions.Logging;

namespace KvNode.Commands;

/// <summary><c>akka-kv backup</c>: copies one node's data, whether the node runs or not.</summary>
internal static class BackupCommand
{
    public static async Task<int> RunAsync(
        IEnumerable<string> files, IEnumerable<string> assignments, string target)
    {
        NodeSettings settings;
        try
        {
            settings = NodeSettings.Read(ConfigLayers.Load(files, assignments));
            BackupProvider.Check(settings);
            RocksLibrary.Register(typeof(RocksDbSharp.Native).Assembly);
        }
        catch (SettingsException e)
        {
            await Console.Error.WriteLineAsync(e.Message);
            return ExitCode.BadUsage;
        }

        if (NodeStorage.WhyUnsupported(settings) is { } unsupported)
        {
            await Console.Error.WriteLineAsync(unsupported);
            return ExitCode.Failure;
        }

        using var loggers = ConsoleLoggers.Create(settings.Log);
        var log = loggers.CreateLogger(typeof(BackupCommand));
        try
        {
            await Console.Out.WriteLineAsync(Take(settings, Path.GetFullPath(target), log));
            return ExitCode.CleanStop;
        }
        catch (Exception e)
        {
            var isKnown = StartFault.IsExpected(e) || e is OperationCanceledException;
            BackupLog.Failed(log, isKnown ? null : e, DiskShortage.Explain(e.Message, target));
            return ExitCode.Failure;
        }
    }

    /// <returns>A summary of the backup, for the operator.</returns>
    private static string Take(NodeSettings settings, string target, ILogger log)
    {
        var time = TimeProvider.System;
        using var signal = new StopSignal();
        var progress = new CopyProgress(log, time, () => signal.WasGiven);
        BackupLog.Begun(log, settings.DataFolder, target);
        return new BackupRun(settings.DataFolder, target, settings.Storage, progress).Take(time.GetUtcNow())
            .Describe(target);
    }
}
