namespace KvHttp.Front;

/// <param name="MaxInFlight">Maximum number of running coordinators, including those that only wait for late
/// replicas.</param>
/// <param name="MaxRanges">Ranges that may be open at the same time; they do not count as requests.</param>
/// <param name="RetryAfter">When a client that was turned away should try again.</param>
public sealed record HttpFrontSettings(int MaxInFlight, int MaxRanges, TimeSpan RetryAfter)
{
    /// <summary>Why the node must not carry out a request now; null = it may.</summary>
    public Func<ClientRequest, string?> WhyRefused { get; init; } = _ => null;

    /// <summary>Admits and runs the watches; null = they are refused.</summary>
    public IActorRef? Watches { get; init; }
}
