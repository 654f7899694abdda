namespace KvNode.Hints;

/// <summary>What is asked of a <see cref="HintStore"/>.</summary>
internal closed record HintStoreMessage;

/// <summary>The <see cref="HintBuffer"/> is no longer empty.</summary>
internal sealed record HintsWaiting : HintStoreMessage;

/// <summary>Asks for a peer's next hints. The answer is a <see cref="HintPage"/>, or a disk failure.</summary>
/// <param name="Peer">Its address.</param>
/// <param name="MaxBytes">Limits the page, which still holds at least one hint.</param>
internal sealed record ReadHints(string Peer, int MaxCount, int MaxBytes) : HintStoreMessage;

/// <summary>A page has been delivered.</summary>
/// <param name="Failed">The hints of the page that failed; they are queued again.</param>
internal sealed record SettleHints(string Peer, HintPage Page, IReadOnlyList<Hint> Failed) : HintStoreMessage;

/// <summary>Sync all hints to disk now. The answer is <see cref="HintsSynced"/>, even if that fails.</summary>
internal sealed record SyncHints : HintStoreMessage;

internal sealed record HintsSynced;
