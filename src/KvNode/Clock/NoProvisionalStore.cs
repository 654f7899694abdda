namespace KvNode.Clock;

/// <summary>
/// For a storage without an <see cref="ILoneStore"/>. After a restart, provisional writes look too old.
/// </summary>
internal sealed class NoProvisionalStore : ILoneStore
{
    public string? Load() => null;

    public void Save(string spans)
    {
        // The node goes on with what it has in memory.
    }
}
