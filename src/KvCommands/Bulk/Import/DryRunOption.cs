namespace KvCommands.Bulk.Import;

/// <summary><c>--dry-run</c> of an import, a restore or a copy.</summary>
internal static class DryRunOption
{
    public static Option<bool> Flag { get; } =
        DataCommand.Flag("--dry-run", "list what would be created, overwritten and skipped, and write nothing");

    /// <returns>What prints the list to standard output; null for a real run.</returns>
    public static Action<IEnumerable<string>>? OutputOf(BulkCommand command) =>
        IsGiven(command.Parsed, Environment.GetCommandLineArgs()) ? lines => Print(lines, command.Progress) : null;

    /// <param name="arguments">As they were given.</param>
    /// <exception cref="CommandFailure">The parser took it for a value, so the run would be a real one.</exception>
    public static bool IsGiven(ParseResult parsed, IEnumerable<string> arguments)
    {
        var isGiven = parsed.GetValue(Flag);
        if (!isGiven && arguments.TakeWhile(word => word != "--").Contains(Flag.Name, StringComparer.Ordinal))
            throw CommandFailure.Usage("The option before --dry-run has no value. Is a variable unset?");
        return isGiven;
    }

    public static void Print(IEnumerable<string> lines, Progress progress)
    {
        using var output = new Output();
        if (output.IsTerminal)
            progress.Clear();
        foreach (var line in lines)
            output.WriteLine(line);
    }
}
