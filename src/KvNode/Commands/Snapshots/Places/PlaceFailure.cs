namespace KvNode.Commands.Snapshots.Places;

/// <summary>A failure of a place whose kind decides what a save does next.</summary>
internal sealed class PlaceFailure(PlaceTrouble trouble, string message, Exception cause) : IOException(message, cause)
{
    public PlaceTrouble Trouble { get; } = trouble;
}

internal enum PlaceTrouble
{
    /// <summary>Asking again would not help.</summary>
    Refusal,

    /// <summary>There is no room, or a quota is used up.</summary>
    Full,

    /// <summary>The store is down, overloaded or silent, which may pass.</summary>
    Outage,
}
