namespace KvPlatform.Processes;

/// <summary>How this process and its child relate to their terminal.</summary>
/// <param name="IsChildInForeground">The terminal sends the signals of its keys to the child's process group.</param>
/// <param name="HasClosed">There was a terminal when the child started, and there is none now.</param>
/// <param name="SharesJob">Both are in one process group, and this process does not lead the session.</param>
internal sealed record TerminalFacts(bool IsChildInForeground, bool HasClosed, bool SharesJob)
{
    /// <summary>
    /// Whether the child has had a signal that this process has got. .NET does not tell who sent it, so a signal
    /// that the terminal could have sent counts as the terminal's.
    /// </summary>
    public bool HasReachedChild(int signal) => signal switch
    {
        EndSignals.Interrupt or EndSignals.Quit => IsChildInForeground,
        // A closing terminal tells only the session's leader. That shell, or its end, then tells whole groups.
        EndSignals.Hangup => HasClosed && SharesJob,
        _ => false,
    };
}
