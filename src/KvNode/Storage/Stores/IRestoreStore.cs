namespace KvNode.Storage.Stores;

/// <summary>Keeps, across restarts, a node's part in the restore of a whole ring.</summary>
internal interface IRestoreStore
{
    /// <inheritdoc cref="Ring.IRingStore.Load"/>
    string? Load();

    /// <inheritdoc cref="Ring.IRingStore.Save"/>
    void Save(string record);
}
