namespace KvNode.Peers.Breaker;

/// <summary>Requests whose failure at one peer no client sees, since a retry or the other peers make up.</summary>
internal enum BackgroundWork
{
    Hints,

    /// <summary>Also refills and moves.</summary>
    Repairs,

    /// <summary>The pages of ranges and listings.</summary>
    Listings,

    /// <summary>The polls of the change log.</summary>
    Watches,
}
