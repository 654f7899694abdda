namespace KvMessages.Client;

/// <summary>What became of one delete of a <see cref="PrefixPage"/>.</summary>
internal enum DeleteOutcome
{
    Deleted,
    NotApplied,
    Unknown,
}
