using System.CommandLine;
using System.CommandLine.Help;
using System.Text.Json;
using KvNode.Admin.Pbm.Wire;

namespace KvNode.Admin.Pbm;

/// <summary>All commands of a node, with parsing, completion and help.</summary>
internal sealed class CommandTree
{
    private const string Help = "help";
    private const int HelpWidth = 120;

    /// <summary>Parses literally: <c>@name</c> is not a response file, <c>-ab</c> is not <c>-a -b</c>.</summary>
    private static readonly ParserConfiguration Verbatim =
        new() { ResponseFileTokenReplacer = null, EnablePosixBundling = false };

    private readonly Command _root;

    public CommandTree(params IEnumerable<Command> palettes)
    {
        _root = new Command("pbm", "The commands of this node, grouped into palettes.")
        {
            // Without the spellings /? and /h, which can be keys.
            new HelpOption("--help", "-h")
            {
                Action = new HelpAction { MaxWidth = HelpWidth },
                Description = "show help",
            },
            new Command(Help, "Shows help for a palette or command, as in: help cluster"),
        };
        foreach (var palette in palettes)
            _root.Subcommands.Add(palette);
    }

    public IReadOnlyList<Command> Palettes => [.. _root.Subcommands.Where(palette => palette.Subcommands.Count > 0)];

    /// <summary>The sorted completions of a line's last word, as whole words.</summary>
    public string[] Complete(string line)
    {
        var explained = line.StartsWith(Help + " ", StringComparison.Ordinal) ? line[(Help.Length + 1)..] : line;
        var start = explained.LastIndexOf(' ') + 1;
        var (before, begun) = (explained[..start], explained[start..]);
        var given = _root.Parse(before, Verbatim);
        if (given.UnmatchedTokens.Count > 0)
            return [];
        // Offer switches only after a command, not after a palette.
        var hasSwitches = given.CommandResult.Command is NodeCommand;
        return
        [
            .. given.GetCompletions(before.Length).Select(word => word.Label)
                .Where(word => word.StartsWith(begun, StringComparison.Ordinal)
                    && (hasSwitches || !word.StartsWith('-')))
                .Order(StringComparer.Ordinal),
        ];
    }

    public ParseResult Parse(string[] words) =>
        _root.Parse(words is [Help, .. var topic] ? [.. topic, "--help"] : words, Verbatim);

    /// <returns>The command that would run; null for help and for bad usage.</returns>
    public static NodeCommand? CommandIn(ParseResult given) =>
        IsHelp(given) || given.Errors.Count > 0 ? null : given.CommandResult.Command as NodeCommand;

    /// <param name="reply">Receives each part of the output as it is produced.</param>
    /// <param name="end">Cancels the command.</param>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public static async Task RunAsync(
        ParseResult given, bool isAdmin, Func<CommandReply, Task> reply, CancellationToken end)
    {
        if (CommandIn(given) is not { } command)
        {
            await reply(IsHelp(given) ? new(Explain(given), 0) : new(FaultOf(given), CommandReply.BadUsage));
            return;
        }

        await foreach (var answer in command.Run(given, end))
            await reply(new CommandReply(TextOf(isAdmin ? answer.ForAdmins ?? answer : answer, given), 0));
    }

    /// <summary>Help clears the parser's errors, so a command with surplus words would otherwise run.</summary>
    private static bool IsHelp(ParseResult given) => given.Action is HelpAction
        && (given.UnmatchedTokens.Count == 0 || given.CommandResult.Command is NodeCommand);

    private static string Explain(ParseResult given)
    {
        using var text = new StringWriter { NewLine = "\n" };
        given.Invoke(new InvocationConfiguration { Output = text });
        return text.ToString().TrimEnd();
    }

    private static string FaultOf(ParseResult given)
    {
        var command = given.CommandResult.Command;
        var unknown = given.UnmatchedTokens.FirstOrDefault();
        if (command.Subcommands.Count == 0)
            return string.Join('\n', given.Errors.Select(error => error.Message));
        var known = string.Join(", ", command.Subcommands.Select(one => one.Name).Order(StringComparer.Ordinal));
        return unknown is null
            ? $"{command.Name} needs a command: {known}"
            : $"{command.Name} has no command '{unknown}'; available: {known}";
    }

    private static string TextOf(Answer answer, ParseResult given)
    {
        if (NodeCommand.JsonIn(given) is not { } form)
            return answer.Text;
        // Leave out "-o json". Tokens are compared by reference, since an operand may have the same text.
        var wish = new HashSet<object?>([form.IdentifierToken, .. form.Tokens], ReferenceEqualityComparer.Instance);
        var command = given.Tokens.Where(word => !wish.Contains(word));
        return answer.Json ?? JsonSerializer.Serialize(
            new { command = string.Join(' ', command.Select(word => word.Value)), lines = answer.Text.Split('\n') });
    }
}
