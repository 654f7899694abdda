namespace KvNode.Commands.Transfer.Import;

/// <summary>What the user has chosen for an import.</summary>
/// <param name="AssumeStopped">The user vouches that no silent node of the interrupted run will wake up.</param>
internal sealed record ImportSettings(
    string Prefix = "", bool NoOverwrite = false, bool SkipBadLines = false, bool AssumeStopped = false)
{
    /// <summary>How long puts are repeated while none of them gets an answer.</summary>
    public TimeSpan Patience { get; init; } = TransferCommand.DefaultTimeout;

    public ImportWording Wording { get; init; } = ImportWording.Default;

    /// <summary>The id of the snapshot that is restored; null for any other input.</summary>
    public string? Snapshot { get; init; }
}
