namespace KvNode.Storage.Stores;

/// <summary>A database's copy of a node's history. A restore or a failover may replace it at any moment.</summary>
internal interface ITableHistory
{
    /// <inheritdoc cref="ITextStore.Load"/>
    string? Load();

    /// <summary>Compares and saves in one step, so that a save never covers up a rollback.</summary>
    /// <param name="expected">What <see cref="Load"/> has returned.</param>
    /// <returns>False if the database holds something else, which is then left as it is.</returns>
    /// <exception cref="IOException">The database may have either copy.</exception>
    bool TryReplace(string? expected, string history);
}
