namespace KvHttp.Front;

/// <param name="WhyRefused">Why the node must not carry out a request now; null = it may.</param>
/// <param name="RetryAfter">When a client that was turned away should try again.</param>
/// <param name="Watches">Runs the watches.</param>
internal sealed record HttpFrontSettings(
    Func<ClientRequest, string?> WhyRefused, TimeSpan RetryAfter, IActorRef Watches);
