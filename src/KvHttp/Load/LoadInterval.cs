namespace KvHttp.Load;

/// <summary>Request statistics of one interval.</summary>
/// <param name="Answered">Requests served.</param>
/// <param name="Refused">Requests refused at the gate.</param>
/// <param name="Quickest">The lowest latency among the served requests.</param>
/// <param name="Unloaded">The lowest among those that had entered a nearly empty lane; null = none had.</param>
/// <param name="TimedOut">Requests that failed after a long wait.</param>
internal readonly record struct LoadInterval(
    int Answered, int Refused, TimeSpan Quickest, TimeSpan Length, TimeSpan? Unloaded = null, int TimedOut = 0);
