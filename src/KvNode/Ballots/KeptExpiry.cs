namespace KvNode.Ballots;

/// <summary>The rule of <see cref="PutEntity.KeepsExpiry"/>.</summary>
internal static class KeptExpiry
{
    /// <param name="stamped">The request's entry, with the expiry that its time to live gives.</param>
    /// <param name="replaced">The live value for which the ballot has checked the condition; null = none.</param>
    public static Entry Apply(ClientRequest request, Entry stamped, Entry? replaced) =>
        request is PutEntity { KeepsExpiry: true } && replaced is not null
            ? Entry.Put(stamped.Key, stamped.Version, stamped.Value, replaced.ExpiresAt)
            : stamped;
}
