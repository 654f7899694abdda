namespace KvNode.Requests;

/// <summary>The states of a <see cref="PlainWrite"/>, in order. It may skip some.</summary>
internal enum WriteStage : byte
{
    Starting,

    /// <summary>A quorum is asked for the key's version. Nothing is stamped yet.</summary>
    Probing,

    /// <summary>Ring time is <see cref="IWriteClock.IsInDoubt">in doubt</see>. The write then begins again.</summary>
    AwaitingTime,

    /// <summary>The entry is sent, and the client waits. A restamp or a new ring begins another round.</summary>
    Asking,

    /// <summary>The client has its answer. Late replicas decide only who gets a hint.</summary>
    Answered,

    /// <summary>Nothing more is awaited, or a ballot has taken over.</summary>
    Done,
}
