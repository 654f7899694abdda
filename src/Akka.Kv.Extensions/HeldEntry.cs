namespace Akka.Kv.Extensions;

/// <summary>An entry that the application uses.</summary>
/// <param name="IsLost">The ring no longer has it, and nothing shows that it was deleted.</param>
internal sealed record HeldEntry(KvEntry Entry, bool IsLost)
{
    /// <summary>A monotonic timestamp by which the entry had been written; null until its expiry is checked.</summary>
    public long? SeenAt { get; init; }
}
