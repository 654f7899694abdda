namespace KvCommands.Data;

/// <summary>The prefix of a command that only reads: its argument, or <c>--prefix</c> as in other commands.</summary>
internal sealed class PrefixOperand(string description)
{
    public Argument<string?> Argument { get; } =
        new("prefix") { Description = description, Arity = ArgumentArity.ZeroOrOne };

    public Option<string> Option { get; } =
        new("--prefix") { Description = "the same as the argument", HelpName = "PREFIX" };

    /// <summary>After an unset variable without quotes, the parser takes the next option for the prefix.</summary>
    /// <param name="arguments">As they were given: the parser does not tell <c>--prefix=-a</c> from two.</param>
    /// <exception cref="CommandFailure">That may have happened.</exception>
    public static void RequireGiven(string prefix, IEnumerable<string> arguments, string option = "--prefix")
    {
        if (prefix.StartsWith('-') && !arguments.Contains($"{option}={prefix}", StringComparer.Ordinal))
        {
            throw CommandFailure.Usage(
                $"The prefix is missing: '{prefix}' looks like an option. Is a variable unset? "
                + $"Join a prefix that begins with '-' to its option, as in {option}=-old/.");
        }
    }

    /// <returns>Empty if none is given.</returns>
    /// <exception cref="CommandFailure">There are two prefixes, or it cannot be one.</exception>
    public string In(ParseResult parsed)
    {
        var plain = parsed.GetValue(Argument);
        var named = parsed.GetValue(Option);
        RequireGiven(named ?? "", Environment.GetCommandLineArgs());
        return plain is null || named is null
            ? Operands.CheckLength(plain ?? named ?? "", "The prefix")
            : throw CommandFailure.Usage("Give one prefix, with or without --prefix. Quote a prefix that has spaces.");
    }
}
