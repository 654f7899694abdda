namespace KvNode.Storage.Stores;

/// <summary>Keeps, across restarts, whose data a node holds and how far that data has come.</summary>
internal interface IHistoryStore
{
    /// <inheritdoc cref="Ring.IRingStore.Load"/>
    string? Load();

    /// <inheritdoc cref="Ring.IRingStore.Save"/>
    void Save(string history);
}
