namespace KvCommands.Snapshots;

/// <summary>What the user has chosen for a restore.</summary>
internal sealed record RestoreSettings(
    string Prefix = "", ExistingKeys Existing = ExistingKeys.Refuse, bool Resume = false, bool AssumeStopped = false)
{
    /// <summary>How long to try without an answer.</summary>
    public TimeSpan Timeout { get; init; } = BulkCommand.DefaultTimeout;
}

/// <summary>How a restore treats a ring that has keys under its prefix.</summary>
internal enum ExistingKeys
{
    Refuse,
    Keep,
    Overwrite,
}
