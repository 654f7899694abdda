using System.CommandLine.Help;
using KvCommands.Bulk.Export;
using KvCommands.Bulk.Import;
using KvCommands.Completion;
using KvCommands.Copies;
using KvCommands.Locks;
using KvCommands.Prefixes;
using KvCommands.Snapshots;
using KvCommands.Status;
using KvCommands.Transactions;

namespace KvCommands;

/// <summary>The commands of <c>akka-kv</c> that are clients of a ring, and its completion.</summary>
internal static class ClientCommands
{
    /// <summary>Adds them to the program's own commands.</summary>
    /// <param name="root">It must have a <see cref="HelpOption"/>.</param>
    /// <param name="chosen">The program's first argument.</param>
    /// <returns>How to parse the arguments if one of these commands is chosen; otherwise null.</returns>
    public static ParserConfiguration? AddTo(Command root, string? chosen)
    {
        var commands = Create();
        foreach (var command in commands)
            root.Add(command);
        if (!commands.Any(command => command.Name == chosen))
            return null;

        DataHelp.Adapt(root.Options.OfType<HelpOption>().Single());
        // A key, prefix or value may begin with '@', which otherwise names a file of arguments.
        return new() { ResponseFileTokenReplacer = null, EnablePosixBundling = false };
    }

    private static Command[] Create() =>
    [
        GetCommand.Create(), WriteCommands.Put(), DeleteCommand.Create(), IncrementCommand.Create(),
        WriteCommands.Expire(), TransactionCommand.Create(), ListCommand.Create(), UsageCommand.Create(),
        WatchCommand.Create(), LockCommand.Create(), GuardCommand.Create(), StatusCommand.Create(),
        ExportCommand.Create(), ImportCommand.Create(), CopyCommand.Create(), SnapshotCommand.Create(),
        CompletionCommands.Script(), CompletionCommands.Complete(),
    ];
}
