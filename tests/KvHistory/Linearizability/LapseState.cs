namespace KvHistory.Linearizability;

/// <summary>
/// The state of a key whose values may expire. From its earliest expiry on, a value is <em>lapsable</em>: an operation
/// may take it for absent. Until its latest expiry, an operation may find it. In between both happen, in any order,
/// since clocks differ.
/// </summary>
/// <param name="Value">Null = none.</param>
/// <param name="Writer">The last write, which has set the version and the expiry; null = there was none.</param>
internal readonly record struct LapseState(string? Value, Operation? Writer)
{
    private long? ExpiresAt => Writer!.Kind == OperationKind.Expire ? Writer.NewExpiry?.At : Writer.ExpiresAt;

    private long Slack => Writer!.Kind == OperationKind.Expire ? Writer.NewExpiry?.Slack ?? 0 : Writer.ExpirySlack;

    /// <summary>Null = unknown. Only a quorum's acknowledgement makes a version final.</summary>
    private ulong? Version => Writer is { IsAcknowledged: true, IsQuorum: true } ? Writer.Version : null;

    /// <summary>Whether a get, or a write that got 412, may have its answer from this state.</summary>
    /// <param name="now">The most that ring time may be at this moment; null = nothing expires for the read.</param>
    public bool Explains(Operation read, long? now) => read switch
    {
        { IsWrite: false, Value: not null } => Value == read.Value && MayBeFound(read, tag: null),
        { IsWrite: true, Version: { } tag } => MayBeFound(read, tag),
        _ => MayBeMissed(now),
    };

    /// <returns>Null if the write cannot take effect in this state.</returns>
    /// <inheritdoc cref="Explains"/>
    public LapseState? After(Operation write, long? now)
    {
        var holds = write.Condition switch
        {
            null => write.Kind != OperationKind.Expire || MayBeFound(write, tag: null),
            { NeedsValue: true } => MayBeFound(write, write.Condition.Tag),
            _ => MayBeMissed(now),
        };
        if (!holds || (Version is not null && !write.MayBeNewerThan(Writer!)))
            return null;
        return new LapseState(write.Kind == OperationKind.Expire ? Value : write.Value, write);
    }

    private bool MayBeMissed(long? now) => Value is null || ExpiresAt <= now;

    private bool MayBeFound(Operation by, ulong? tag) =>
        Value is not null && !(by.Clocks?.Earliest - ExpiresAt >= Slack) && (tag is null || (Version ?? tag) == tag);
}
