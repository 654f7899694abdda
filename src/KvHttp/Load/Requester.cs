using KvMessages.Sampling;

namespace KvHttp.Load;

/// <summary>Who waits for a request's admission.</summary>
/// <param name="Client">See <see cref="Connections.ConnectionSlot.Client"/>.</param>
/// <param name="IsUnderway">The response has begun, and holds memory that returns only if it goes on.</param>
/// <param name="Gone">Cancelled when nobody waits for the answer any more.</param>
internal readonly record struct Requester(string Client, bool IsUnderway = false, CancellationToken Gone = default)
{
    /// <summary>Is told how long the request has waited.</summary>
    public RequestTrail? Trail { get; init; }

    /// <summary>It waits only because its key is busy.</summary>
    public bool IsInCrowd { get; private init; }

    public static Requester Of(HttpContext context) => Of(Exchange.Of(context));

    public static Requester Of(Exchange exchange) =>
        new(exchange.Slot.Client, Gone: exchange.Slot.InputClosed) { Trail = exchange.Trail };

    public Requester InCrowd() => this with { IsInCrowd = true };
}
