using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace KvCommands.Data;

/// <summary>The help of a command that reads or writes entries: the usual text, examples, and exit codes.</summary>
internal sealed class DataHelp : SynchronousCommandLineAction
{
    private const string UsualExitCodes =
        """
          0  done
          1  failed; a put, delete, increment, expire or transaction has written nothing
          2  bad usage
          3  no ring could serve the request in time, and nothing was written
          4  access denied
          5  not found
          6  condition failed, or a counter would pass its bound
          7  outcome unknown: a write may or may not have been applied
        """;

    public override bool ClearsParseErrors => true;

    public static void Adapt(HelpOption help)
    {
        help.Action = new DataHelp();
        // These are ordinary keys.
        help.Aliases.Remove("/h");
        help.Aliases.Remove("/?");
    }

    public override int Invoke(ParseResult parseResult)
    {
        var code = new HelpAction().Invoke(parseResult);
        var output = parseResult.InvocationConfiguration.Output;
        var command = parseResult.CommandResult.Command as CommandWithExamples;
        if (command is not null)
        {
            output.WriteLine("Examples:");
            foreach (var example in command.Examples)
                output.WriteLine($"  {DataCommand.ProgramName} {example}");
            output.WriteLine();
        }

        output.WriteLine("Exit codes:");
        output.WriteLine(command?.ExitCodes ?? UsualExitCodes);
        return code;
    }
}
