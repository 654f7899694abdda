namespace KvMessages.Sampling;

/// <summary>Who holds a node's watches. Thread-safe.</summary>
internal interface IOpenWatches
{
    /// <summary>Null while there is room for another watch.</summary>
    FullLimit? Full { get; }

    /// <inheritdoc cref="LoadSample.Watches"/>
    Ranking ByClient();
}

/// <summary>A limit that is used up, and the client that holds the most of it.</summary>
/// <param name="Client">The name of an API key, or else an address.</param>
internal sealed record FullLimit(int Limit, string Client, int Held);
