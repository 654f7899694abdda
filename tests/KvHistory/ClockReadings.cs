namespace KvHistory;

/// <summary>
/// The times by which a read may judge expiry, in milliseconds since the Unix epoch: they say which values have expired
/// for it.
/// </summary>
/// <param name="Earliest">The least that the ring's time may have been while the read was at work.</param>
/// <param name="Latest">The most that it may have been until then, on any node.</param>
public sealed record ClockReadings(long Earliest, long Latest)
{
    /// <summary>Whatever the moment within the read, this has expired.</summary>
    public bool RuleOut(long? expiresAt) => expiresAt <= Earliest;

    /// <summary>At some moment within the read, or for some sweeper before, this has expired.</summary>
    public bool MayRuleOut(long? expiresAt) => expiresAt <= Latest;
}
