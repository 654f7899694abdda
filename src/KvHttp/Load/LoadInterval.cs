namespace KvHttp.Load;

/// <summary>Request statistics of one interval.</summary>
/// <param name="Answered">Requests served. Failed ones are left out: they say little about the load.</param>
/// <param name="Refused">Requests refused at the gate.</param>
/// <param name="Quickest">The lowest latency among the served requests.</param>
/// <param name="Unloaded">The lowest among those that had entered a nearly empty lane; null = none had.</param>
internal readonly record struct LoadInterval(
    int Answered, int Refused, TimeSpan Quickest, TimeSpan Length, TimeSpan? Unloaded = null);
