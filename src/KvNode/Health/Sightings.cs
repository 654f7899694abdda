using KvMessages.Admin;

namespace KvNode.Health;

/// <summary>The faults that one node sees in the ring, each with its beginning. Immutable.</summary>
/// <remarks>
/// Times are on a monotonic clock, and reports give ages, so that a wrong wall clock does not matter.
/// </remarks>
internal sealed class Sightings(IReadOnlyList<Sighting> all)
{
    public static Sightings None { get; } = new([]);

    /// <summary>A fault that was seen before keeps its beginning.</summary>
    /// <param name="present">The present faults. Of two with the same node and code, the first counts.</param>
    public Sightings Next(IReadOnlyList<Sighting> present)
    {
        if (present.Count == 0)
            return None;
        var began = all.ToDictionary(one => (one.Node, one.Code), one => one.Since);
        return new Sightings(
        [
            .. present.DistinctBy(one => (one.Node, one.Code))
                .Select(one => one with { Since = began.GetValueOrDefault((one.Node, one.Code), one.Since) }),
        ]);
    }

    public ObservedFault[] Report(TimeSpan now) => [.. all.Select(one => one.Report(now))];
}

/// <param name="Detail">Only for a symptom that this node has observed itself.</param>
/// <param name="Failure">As <see cref="Symptom.Failure"/>.</param>
internal sealed record Sighting(string Node, string Code, TimeSpan Since, string? Detail = null, string? Failure = null)
{
    /// <inheritdoc cref="ObservedFault.FullDetail"/>
    public string? FullDetail => Report(Since).FullDetail;

    public ObservedFault Report(TimeSpan now) =>
        new(Node, Code, (long)(now - Since).TotalMilliseconds, Detail) { Failure = Failure };
}
