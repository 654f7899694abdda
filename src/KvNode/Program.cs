using KvCommands.Data;
using KvNode.Commands;
using KvPlatform;

namespace KvNode;

/// <summary>The node's command line. Read <see cref="RunCommand"/> next.</summary>
internal static class Program
{
    private static async Task<int> Main(string[] args)
    {
        ConsoleText.Prepare();
        var command = CommandLine.Parse(args);
        if (command.Errors.Count > 0)
        {
            // The parser lists choices on lines of their own.
            foreach (var error in command.Errors)
                await Console.Error.WriteLineAsync(Escaping.Message(error.Message.Replace("\n\t", " ")));
            await Console.Error.WriteLineAsync($"See {CommandLine.Name} --help");
            return ExitCode.BadUsage;
        }

        return await command.InvokeAsync(CommandLine.Invocation);
    }
}
