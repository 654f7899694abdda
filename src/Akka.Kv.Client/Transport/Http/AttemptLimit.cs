namespace Akka.Kv.Client.Transport.Http;

/// <summary>How long an attempt may take.</summary>
/// <param name="Silence">Its time, counted from its start or from its last progress.</param>
/// <param name="Total">The most that progress can extend it to.</param>
internal readonly record struct AttemptLimit(TimeSpan Silence, TimeSpan Total)
{
    /// <summary>When a request ahead of this one last got through. That is progress, as its own answer's is.</summary>
    public Func<TimeSpan>? ProgressAhead { get; init; }

    public static implicit operator AttemptLimit(TimeSpan time) => new(time, time);
}
