namespace KvNode.Requests;

/// <summary>The node's clock, as the cores of plain and conditional writes use it.</summary>
internal interface IWriteClock
{
    const string TooLate = "the write's deadline passed before it got a version";

    /// <summary>False until the node has compared its clock with a peer's, if it has peers.</summary>
    bool IsCompared { get; }

    /// <inheritdoc cref="Clock.HybridClock.IsApart"/>
    bool IsApart { get; }

    /// <summary>Why <see cref="TryNext"/> fails, for a person.</summary>
    string Hindrance { get; }

    /// <summary>The time by which expiry is judged, in milliseconds since the Unix epoch.</summary>
    long ExpiryTime { get; }

    /// <summary>Moves the clock past a version, unless that is too far ahead to follow.</summary>
    void Observe(Version seen);

    bool TryNext(out Version version);

    /// <summary>Ask after <see cref="TryNext"/>, since the process may be paused between the two calls.</summary>
    bool IsTooLateFor(ClientRequest write) => write.NotAfter is { } notAfter && ExpiryTime > notAfter;

    /// <summary>The entry of a PUT or DELETE. A time to live counts from now.</summary>
    Entry Stamp(ClientRequest write, Version version);

    /// <inheritdoc cref="Clock.ProvisionalWrites.TryBegin"/>
    bool TryBeginProvisional(Key key);

    void EndProvisional();
}
