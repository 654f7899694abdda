namespace KvNode.Ballots;

/// <summary>
/// Changes a key's entry in place, as when a transaction writes or settles an intent. Ballots lift the changed basis
/// until a majority holds it, and the answer is <see cref="Stored"/>. Nobody finds out whether an earlier ballot has
/// applied the change, so it must be harmless if it is applied twice, or after the request has failed.
/// </summary>
/// <param name="Change">Gets the basis with the ballot as its version, and must keep that version. It may run on any
/// thread.</param>
internal sealed record AmendEntity(Key Key, Func<Entry, Entry> Change) : ClientRequest(Key, default, default)
{
    /// <summary>
    /// Nobody relies on the change, so it is refused while this node runs another optional amendment of the key.
    /// </summary>
    public bool IsOptional { get; init; }
}
