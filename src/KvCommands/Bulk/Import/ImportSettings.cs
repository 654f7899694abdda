namespace KvCommands.Bulk.Import;

/// <summary>What the user has chosen for an import.</summary>
/// <param name="AssumeStopped">The user vouches that no node that is silent at the start will wake up.</param>
internal sealed record ImportSettings(
    string Prefix = "", bool NoOverwrite = false, bool SkipBadLines = false, bool AssumeStopped = false)
{
    /// <summary>How long puts are repeated while none of them gets an answer.</summary>
    public TimeSpan Timeout { get; init; } = BulkCommand.DefaultTimeout;

    /// <summary>
    /// How long after it was sent a put may still apply. The put may start until its batch expires, after a third of
    /// the timeout, and then runs for <c>kv.replication.deadline</c>, which must be at most a sixth.
    /// </summary>
    public TimeSpan LongestBatch => TimeSpan.FromSeconds(Math.Clamp(Timeout.TotalSeconds / 2, 7.5, 90));

    /// <summary>
    /// The ring had none of the keys at the start, so a key that has another value was written by a client meanwhile.
    /// That value stays, and the run reports it.
    /// </summary>
    public bool ExpectsNoKeys { get; init; }

    public bool KeepsValues => NoOverwrite || ExpectsNoKeys;

    /// <summary>
    /// Each key is read first. One that has the value already is not written, so its watchers are not woken, and a dry
    /// run says how the others differ.
    /// </summary>
    public bool Compares { get; init; }

    /// <summary>An input without values may replace those in the ring with empty ones.</summary>
    public bool AllowBlanking { get; init; }

    /// <summary>The input has each key once, so a dry run need not remember any.</summary>
    public bool HasUniqueKeys { get; init; }

    public ImportWording Wording { get; init; } = ImportWording.Default;

    /// <summary>The id of the snapshot that is restored; null for any other input.</summary>
    public string? Snapshot { get; init; }

    /// <summary>The sorted keys that a restore is limited to; null if it is not.</summary>
    public IReadOnlyList<string>? Keys { get; init; }

    /// <summary>Prints the lines of a dry run; null for a real run.</summary>
    public Action<IEnumerable<string>>? DryRunOutput { get; init; }

    public bool IsDryRun => DryRunOutput is not null;
}

/// <summary>The messages that differ between the commands that import, because their options do.</summary>
/// <param name="HowToResume">Appended to the report of an early end, if progress was saved.</param>
/// <param name="HowToRepeat">Appended if it was not.</param>
internal sealed record ImportWording(string Noun, string HowToResume, string HowToRepeat)
{
    public static ImportWording Default { get; } =
        new("import", HowToResume: " To continue, repeat the command with --resume.", HowToRepeat: "")
        {
            HasLines = true,
        };

    private bool HasLines { get; init; }

    /// <summary>Says why a record ends the run.</summary>
    public string Rejection(Item item) =>
        HasLines ? $"{item.Location}: {item.Problem} To skip bad lines, add --skip-bad-lines." : item.Problem!;
}
