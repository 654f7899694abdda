namespace KvCommands.Snapshots;

/// <summary>What the user has chosen for a restore.</summary>
internal sealed record RestoreSettings(
    string Prefix = "", ExistingKeys Existing = ExistingKeys.Refuse, bool Resume = false, bool AssumeStopped = false)
{
    /// <summary>How long to try without an answer.</summary>
    public TimeSpan Timeout { get; init; } = BulkCommand.DefaultTimeout;

    /// <summary>How long to wait while the ring has no view to spare.</summary>
    public TimeSpan ViewTimeout { get; init; } = WholeListing.DefaultTimeout;

    /// <summary>The ring's time may be far behind the snapshot's last write.</summary>
    public bool AllowLowerTokens { get; init; }

    /// <summary>Null for all keys under the prefix.</summary>
    public KeySet? Keys { get; init; }

    /// <summary>Prints the lines of a dry run; null for a real run.</summary>
    public Action<IEnumerable<string>>? DryRunOutput { get; init; }

    public bool IsDryRun => DryRunOutput is not null;
}

/// <summary>How a restore or a copy treats a ring that has keys under its prefix, or one of its named keys.</summary>
internal enum ExistingKeys
{
    Refuse,
    Keep,
    Overwrite,
}
