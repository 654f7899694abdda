namespace KvNode.Storage.Stores;

/// <summary>Keeps one small text across restarts, such as a node's history or its scrub's position.</summary>
internal interface ITextStore
{
    /// <inheritdoc cref="Ring.IRingStore.Load"/>
    string? Load();

    /// <inheritdoc cref="Ring.IRingStore.Save"/>
    void Save(string text);
}
