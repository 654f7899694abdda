namespace KvNode.Clock;

/// <param name="MaxDrift">Versions further ahead of the wall clock than this are refused.</param>
/// <param name="CeilingWindow">How far ahead of the wall clock the ceiling is saved.</param>
public sealed record ClockSettings(TimeSpan MaxDrift, TimeSpan CeilingWindow)
{
    /// <summary>How long a request waits for another one's save of the ceiling.</summary>
    internal TimeSpan SaveTimeout { get; init; } = CeilingWindow;

    /// <summary>Its timestamps also count the machine's sleep; null = use those of the node's own provider.</summary>
    internal TimeProvider? SteadyClock { get; init; }
}
