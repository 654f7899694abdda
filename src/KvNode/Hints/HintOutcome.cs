namespace KvNode.Hints;

/// <summary>What can become of a hint.</summary>
public enum HintOutcome : byte
{
    /// <summary>The peer has it, or holds something newer.</summary>
    Delivered,

    /// <summary>A later hint for the same key makes it needless. Nothing is lost.</summary>
    Overwritten,

    /// <summary>Dropped: older than <c>kv.hints.window</c>.</summary>
    TooOld,

    /// <summary>Dropped: the log of its peer had reached <c>kv.hints.max-size</c>.</summary>
    LogFull,

    /// <summary>Dropped: <c>kv.hints.max-waiting</c> bytes waited for the disk.</summary>
    DiskSlow,

    /// <summary>Dropped: the disk has refused it.</summary>
    DiskFailed,

    /// <summary>Dropped: it could not be read any more.</summary>
    Damaged,

    /// <summary>Dropped: the key does not belong to its peer any more.</summary>
    Moved,
}
