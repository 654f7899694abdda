namespace KvMessages.Client;

/// <summary>What a client must know after the deletes of a <see cref="PrefixPage"/>.</summary>
/// <param name="Deleted">Acknowledged deletes.</param>
/// <param name="HasFailed">The client must repeat the page, rather than go on.</param>
/// <param name="Next">Unless it has failed: no key is left up to this one; null = none is left at all.</param>
/// <param name="Unconfirmed">
/// Keys whose deletes have an unknown outcome. A tombstone on one replica may hide such a key from the next listing,
/// though a quorum of the others still finds its value.
/// </param>
internal sealed record PageDeletion(int Deleted, bool HasFailed, Key? Next, IReadOnlyList<Key> Unconfirmed);
