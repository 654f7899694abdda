namespace KvNode.Storage.Stores;

/// <summary>Keeps, across restarts, how far the scrub has read.</summary>
internal interface IScrubStore
{
    /// <inheritdoc cref="Ring.IRingStore.Load"/>
    string? Load();

    /// <inheritdoc cref="Ring.IRingStore.Save"/>
    void Save(string position);
}
