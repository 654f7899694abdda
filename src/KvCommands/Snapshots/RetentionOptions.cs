namespace KvCommands.Snapshots;

/// <summary>The limits by which <c>save</c> and <c>prune</c> keep snapshots.</summary>
internal static class RetentionOptions
{
    public static Option<int?> Keep { get; } = new("--keep")
    {
        Description = "prune all but the newest N snapshots of the same ring and prefix",
        HelpName = "N",
    };

    public static Option<TimeSpan?> KeepFor { get; } = Duration.Option(
        "--keep-for",
        "prune those older than this, such as 30d, except the last; with --keep, whatever either keeps stays",
        longest: TimeSpan.FromDays(36_500));

    /// <exception cref="CommandFailure">A limit is wrong.</exception>
    public static SnapshotRetention In(ParseResult parsed) => parsed.GetValue(Keep) < 1
        ? throw CommandFailure.Usage("--keep must be at least 1. To keep all snapshots, leave it out.")
        : new(parsed.GetValue(Keep), parsed.GetValue(KeepFor));
}
