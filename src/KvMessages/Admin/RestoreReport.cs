namespace KvMessages.Admin;

/// <summary>What needs an operator's attention in a ring that was restored from node backups.</summary>
/// <param name="PartitionsLost">
/// The partitions that may lack acknowledged writes; 0 after <c>pbm kv accept-loss</c>.
/// </param>
/// <param name="MissingBackups">The former members whose backups these partitions lack.</param>
public sealed record RestoreReport(int PartitionsLost, IReadOnlyList<string> MissingBackups)
{
    /// <summary>The backed-up ring's number of copies, or <c>all</c>; null unless this ring's differs.</summary>
    public string? FormerCopies { get; init; }
}
