using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace KvNode.Commands;

/// <summary>What the program says of itself. As an action, it adds first steps to the usual <c>--help</c>.</summary>
internal sealed class Overview : SynchronousCommandLineAction
{
    private static string FirstSteps =>
        $"""
        Example:
          akka-kv local                  # three nodes; leave them running
          akka-kv put greeting hello
          akka-kv get greeting

        Options follow the command. --url or KV_URL names the ring; 'akka-kv help COMMAND' has the rest.
        To add, remove or repair nodes, use the program pbm. With a node running, see 'pbm help kv'.
        The manual starts at {ManualIndex()}
        """;

    private static readonly (string Title, string[] Names)[] Groups =
    [
        ("Read and write", ["get", "put", "delete", "list", "increment", "expire", "transaction", "watch", "lock"]),
        ("Copy and back up", ["copy", "export", "import", "snapshot", "backup"]),
        ("Run a ring", ["local", "run", "status", "usage", "secure"]),
        ("Set up a shell", ["completion"]),
    ];

    public override bool ClearsParseErrors => true;

    /// <summary>The commands by their purpose, and first steps.</summary>
    public static string Of(Command root)
    {
        var groups = Groups.Select(group => string.Join('\n', group.Names.Select(Line).Prepend($"{group.Title}:")));
        return $"{root.Name}: {root.Description}\n\n{string.Join("\n\n", groups)}\n\n{FirstSteps}".ReplaceLineEndings();

        string Line(string name) => $"  {name,-12} {root.Subcommands.Single(one => one.Name == name).Description}";
    }

    public override int Invoke(ParseResult parseResult)
    {
        var code = new HelpAction().Invoke(parseResult);
        if (parseResult.CommandResult.Parent is null)
            parseResult.InvocationConfiguration.Output.WriteLine(FirstSteps);
        return code;
    }

    /// <summary>Only a published program has the manual beside it.</summary>
    private static string ManualIndex()
    {
        var index = Path.Combine(AppContext.BaseDirectory, "manual", "docs", "README.md");
        return File.Exists(index) ? index : "docs/README.md in the repository.";
    }
}
