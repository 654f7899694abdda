namespace KvCommands.Snapshots.Stores;

/// <summary>A failure of a store whose kind decides what a save does next.</summary>
internal sealed class StoreFailure(StoreTrouble trouble, string message, Exception cause) : IOException(message, cause)
{
    public StoreTrouble Trouble { get; } = trouble;
}

internal enum StoreTrouble
{
    /// <summary>Asking again would not help.</summary>
    Refusal,

    /// <summary>The store does not accept the credentials, or they lack a permission.</summary>
    Denial,

    /// <summary>There is no room, or a quota is used up.</summary>
    Full,

    /// <summary>The store is down, overloaded or silent, which may pass.</summary>
    Outage,
}
