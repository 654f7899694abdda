namespace KvNode.Requests;

/// <summary>A quorum read that begins with a given replica, and answers with a <see cref="ReadOutcome"/>.</summary>
/// <param name="First">The replica's ordinal; null = any.</param>
/// <param name="Insists">No hedge replaces that replica: the read waits until it has answered or failed.</param>
internal sealed record DirectedRead(Key Key, int? First, bool Insists);

/// <param name="Newest">The entry behind the reply. An expired value counts as the tombstone that will replace it.
/// </param>
/// <param name="Heard">The ordinals of the replicas that held nothing newer.</param>
internal sealed record ReadOutcome(ClientReply Reply, Change? Newest, IReadOnlyList<int> Heard)
{
    /// <summary>When the newest entry expired, if it was such a value; in Unix milliseconds.</summary>
    public long? ExpiredAt { get; private init; }

    /// <param name="newest">The newest entry that the read has met; null = none.</param>
    public static ReadOutcome Of(ClientReply reply, Entry? newest, IReadOnlyList<int> heard) =>
        reply is NotFound && newest is { IsTombstone: false }
            ? new(reply, Change.Of(newest.Expire()), heard) { ExpiredAt = newest.ExpiresAt }
            : new(reply, newest is null ? null : Change.Of(newest), heard);
}
