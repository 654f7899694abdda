using KvHistory;

namespace KvSimulation.Clients;

/// <summary>What a client knows of its call.</summary>
/// <param name="Node">Who was asked.</param>
/// <param name="Outcome">Null: nobody could be asked, nothing has left the client.</param>
/// <param name="Value">What was read, the sum, or the counter at a bound.</param>
/// <param name="Version">The tag of what was written or read, or the one that a 412 names.</param>
internal sealed record Answer(int Node, Outcome? Outcome, string? Value = null, ulong? Version = null)
{
    /// <summary>As HTTP has it, when the store has said that it failed.</summary>
    public int? Status { get; init; }

    /// <summary>When the value that was written or read expires, in milliseconds since the Unix epoch.</summary>
    public long? ExpiresAt { get; init; }

    /// <inheritdoc cref="Operation.ExpirySlack"/>
    public long ExpirySlack { get; init; }

    /// <summary>Of a read or a conditional write of a key whose values expire.</summary>
    public ClockReadings? Clocks { get; init; }

    /// <summary>Of an increment with a time to live.</summary>
    public Increment? Increment { get; init; }

    /// <summary>Of an expiry change with a time to live.</summary>
    public NewExpiry? NewExpiry { get; init; }

    /// <summary>Why the store has failed, in its words.</summary>
    public string? Reason { get; init; }

    /// <summary>The answer's <c>Kv-Time</c> shows that the batch's <c>Kv-Not-After</c> has cut its timeout.</summary>
    public bool WasMisdated { get; init; }

    /// <summary>The request was refused, since a jump of ring time has expired the key's value.</summary>
    public bool HasExpiredEarly { get; init; }

    public static Answer NobodyThere { get; } = new(-1, null);
}
