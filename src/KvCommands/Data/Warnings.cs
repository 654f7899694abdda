namespace KvCommands.Data;

/// <summary>What a command does about input that is valid, but looks like a mistake.</summary>
internal static class Warnings
{
    public static Option<bool> Strict { get; } =
        DataCommand.Flag("--strict", "refuse input that would cause a warning, and write nothing");

    /// <summary>For a command that is always strict. Scripts may still say so.</summary>
    public static Option<bool> AlwaysStrict { get; } =
        DataCommand.Flag("--strict", "has no effect, since doubtful input is always refused");

    /// <summary>For a slip that harms no data, in a command without <c>--strict</c>.</summary>
    public static void Note(string? warning)
    {
        if (warning is not null)
            DataCommand.Report($"Warning: {warning}");
    }

    public static CommandFailure Refusal(string warning) =>
        new(ExitCode.Failure, $"Nothing was written, because of --strict. {warning}");
}
