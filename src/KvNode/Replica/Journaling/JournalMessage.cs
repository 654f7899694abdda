namespace KvNode.Replica.Journaling;

/// <summary>
/// Local messages between <see cref="Journal"/>, <see cref="JournalLog"/> and <see cref="StateFlusher"/>.
/// </summary>
internal closed record JournalMessage;

/// <summary>The log has replayed its events into the state.</summary>
internal sealed record LogRecovered(long Entries) : JournalMessage;

/// <summary>The log has written its first event since recovery, which has no entries.</summary>
internal sealed record LogWritten(long SequenceNr) : JournalMessage;

/// <summary>The state has switched to a new journal. The log stops, and must be recreated at once.</summary>
internal sealed record LogReplaced : JournalMessage;

/// <summary>The log has failed and stops.</summary>
internal sealed record LogFailed(Exception Cause) : JournalMessage;

/// <summary>The group sent last is committed under this sequence number.</summary>
internal sealed record GroupCommitted(long SequenceNr) : JournalMessage;

/// <summary>Enough was committed, or enough time has passed, to flush the state.</summary>
internal sealed record FlushDue : JournalMessage;

/// <summary>Requests a flush and a trim of all earlier commits. Answer: <see cref="FlushDone"/>.</summary>
internal sealed record FlushNow : JournalMessage;

internal sealed record FlushDone : JournalMessage;

/// <summary>The flusher will try again. It reports a success with <see cref="TrimLog"/>.</summary>
internal sealed record FlushFailed : JournalMessage;

/// <summary>
/// Deletes the events up to this one, which the state holds durably. Answer: <see cref="LogTrimmed"/>.
/// </summary>
internal sealed record TrimLog(long SequenceNr) : JournalMessage;

/// <summary>The trim is done, or postponed until the next flush.</summary>
internal sealed record LogTrimmed : JournalMessage;
