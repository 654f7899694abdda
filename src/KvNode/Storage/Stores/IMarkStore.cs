namespace KvNode.Storage;

/// <summary>Keeps, across restarts, how far a node's partitions are repaired and refilled.</summary>
public interface IMarkStore
{
    /// <inheritdoc cref="Ring.IRingStore.Load"/>
    string? Load();

    /// <inheritdoc cref="Ring.IRingStore.Save"/>
    void Save(string marks);
}
