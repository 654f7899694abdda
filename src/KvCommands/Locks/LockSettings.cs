namespace KvCommands.Locks;

/// <param name="Command">A program and its arguments.</param>
/// <param name="Ttl">How long the lease outlives its last renewal.</param>
internal sealed record LockSettings(string Name, IReadOnlyList<string> Command, TimeSpan Ttl)
{
    /// <summary>For a lock that is taken; zero or infinite too.</summary>
    public required TimeSpan Wait { get; init; }

    public required bool KeepsApiKey { get; init; }

    public KvLeaseOptions Lease => new() { Duration = Ttl, SafetyMargin = Margin };

    /// <summary>From SIGTERM to SIGKILL. The other half of the margin is for late timers and for dying.</summary>
    public TimeSpan Grace => Margin / 2;

    private TimeSpan Margin => Ttl / 5;
}
