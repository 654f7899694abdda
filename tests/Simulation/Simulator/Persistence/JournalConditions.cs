namespace Simulator;

/// <summary>How the journal on a disk behaves, and what it does. It outlives the node's processes.</summary>
internal sealed class JournalConditions(SimulationRandom chance)
{
    private const double ShareInDoubt = 0.15;

    private static readonly TimeSpan LongestWait = TimeSpan.FromMilliseconds(300);

    /// <summary>Raised when a group has ended in any way, before anybody is told.</summary>
    public event Action? GroupEnded;

    /// <summary>Raised when a commit lands that counts as failed; with true if it has missed a replay.</summary>
    public event Action<bool>? LandedInDoubt;

    /// <summary>Some commits are reported as failed, and land all the same.</summary>
    public bool IsInDoubt { get; set; }

    /// <summary>Is asked before each commit, and returns why the database refuses it, or null.</summary>
    public Func<Exception?>? Refusal { get; set; }

    /// <summary>Whether an event is refused if the one before it is missing, as after a failover.</summary>
    public bool RefusesGaps { get; set; }

    internal CommitFate DrawFate() => !IsInDoubt || !chance.Chance(ShareInDoubt) ? CommitFate.Reported
        : chance.Chance(0.5) ? CommitFate.LandsUnreported
        : CommitFate.LandsLate;

    /// <summary>How long the next write waits for a commit that <see cref="CommitFate.LandsLate"/>.</summary>
    internal TimeSpan DrawWait() => chance.Between(TimeSpan.Zero, LongestWait);

    internal void OnGroupEnded() => GroupEnded?.Invoke();

    internal void OnLandedInDoubt(bool isLate) => LandedInDoubt?.Invoke(isLate);
}

internal enum CommitFate
{
    /// <summary>The writer is told what has happened.</summary>
    Reported,

    /// <summary>The commit lands, and the writer is told that it has failed, as after a timeout.</summary>
    LandsUnreported,

    /// <summary>
    /// The writer is told that it has failed, and readers do not see it yet. The next write waits until it has landed,
    /// as an INSERT in PostgreSQL waits for an open transaction with the same key.
    /// </summary>
    LandsLate,
}
