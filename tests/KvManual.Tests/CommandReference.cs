using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Help;

namespace KvManual.Tests;

/// <summary>Describes commands with their arguments and options, in the words of their <c>--help</c>.</summary>
internal static class CommandReference
{
    /// <summary>An option that this many commands have in common is described once.</summary>
    private const int SharedFrom = 4;

    /// <summary>A section for each command that runs, and one for the shared options.</summary>
    public static string Of(string program, IEnumerable<Command> roots)
    {
        var commands = Leaves(program, roots).ToList();
        var shared = commands.SelectMany(one => OptionsOf(one.Command))
            .CountBy(option => option)
            .Where(uses => uses.Value >= SharedFrom)
            .Select(uses => uses.Key)
            .OrderBy(option => option.Name, StringComparer.Ordinal)
            .ToList();
        var areUniversal = commands.All(one => !shared.Except(OptionsOf(one.Command)).Any());
        var sections = commands.SelectMany(one => Section(one.Path, one.Command, shared, namesShared: !areUniversal));
        return areUniversal
            ? Markdown.Join(["## Options of every command", Table(shared), .. sections])
            : Markdown.Join([.. sections, "## Shared options", Table(shared)]);
    }

    public static string ParametersOf(Command command) => Table([.. ArgumentsOf(command), .. OptionsOf(command)]);

    private static IEnumerable<(string Path, Command Command)> Leaves(string path, IEnumerable<Command> commands) =>
        commands.Where(command => !command.Hidden).SelectMany(command => command.Subcommands.Count == 0
            ? [($"{path} {command.Name}", command)]
            : Leaves($"{path} {command.Name}", command.Subcommands));

    private static IEnumerable<string> Section(string path, Command command, List<Parameter> shared, bool namesShared)
    {
        yield return $"## {Markdown.Code(path)}";
        yield return $"{Markdown.Text(DescriptionOf(command))}.";
        Parameter[] own = [.. ArgumentsOf(command), .. OptionsOf(command).Except(shared)];
        if (own.Length > 0)
            yield return Table(own);
        var others = OptionsOf(command).Intersect(shared).Select(option => Mention(option, shared)).ToList();
        if (namesShared && others.Count > 0)
            yield return $"[Shared options](#shared-options): {string.Join(", ", others)}.";
    }

    /// <summary>Shared options of the same name are told apart by their defaults.</summary>
    private static string Mention(Parameter option, List<Parameter> shared)
    {
        if (!shared.Exists(other => other != option && other.Name == option.Name))
            return Markdown.Code(option.Name);
        var start = option.Meaning.LastIndexOf("[default: ", StringComparison.Ordinal);
        return start >= 0
            ? $"{Markdown.Code(option.Name)} {Markdown.Text(option.Meaning[start..])}"
            : throw new InvalidOperationException($"several shared options are named '{option.Name}': reword one");
    }

    private static IEnumerable<Parameter> ArgumentsOf(Command command) =>
        from argument in command.Arguments
        where !argument.Hidden
        let name = Placeholder(argument, argument.HelpName) + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "")
        let usage = argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name
        select new Parameter(argument.Name, usage, DescriptionOf(argument));

    // The library describes its own two options in the language of the machine.
    private static IEnumerable<Parameter> OptionsOf(Command command) => command.Options
        .Where(option => option is not ({ Hidden: true } or HelpOption or VersionOption))
        .Select(Describe);

    private static Parameter Describe(Option option)
    {
        var names = string.Join(", ", option.Aliases.Order(StringComparer.Ordinal).Prepend(option.Name));
        var meaning = DescriptionOf(option) + (option.Required ? " (required)" : "");
        if (option.ValueType == typeof(bool))
            return new(option.Name, names, meaning);
        if (option.HasDefaultValue)
            meaning += $" [default: {option.GetDefaultValue()}]";
        var more = option.AllowMultipleArgumentsPerToken ? "..." : "";
        return new(option.Name, $"{names} {Placeholder(option, option.HelpName)}{more}", meaning);
    }

    private static string Placeholder(Symbol symbol, string? helpName)
    {
        var choices = string.Join('|', symbol.GetCompletions(CompletionContext.Empty).Select(choice => choice.Label));
        return $"<{helpName ?? (choices.Length > 0 ? choices : symbol.Name.TrimStart('-'))}>";
    }

    private static string DescriptionOf(Symbol symbol) =>
        symbol.Description ?? throw new InvalidOperationException($"'{symbol.Name}' needs a description");

    private static string Table(IEnumerable<Parameter> parameters) => Markdown.Table(
        ["parameter", "meaning"],
        parameters.Select(parameter => new[] { Markdown.Code(parameter.Usage), Markdown.Text(parameter.Meaning) }));

    private sealed record Parameter(string Name, string Usage, string Meaning);
}
