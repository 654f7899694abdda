namespace KvNode.Clock;

/// <summary>What has become of a <see cref="ProvisionalSpan"/>.</summary>
internal enum ProvisionalStage
{
    /// <summary>No peer has answered yet, so the shift rests on the local wall clock.</summary>
    Open,

    /// <summary>The ring's time is known. From now on the shift stays the same, whatever happens.</summary>
    Settled,

    /// <summary>All entries are restamped; hints may still have provisional versions.</summary>
    Done,
}
