namespace KvHttp.Load;

/// <summary>Who waits for a request's admission.</summary>
/// <param name="Client">See <see cref="Connections.ConnectionSlot.Client"/>.</param>
/// <param name="IsUnderway">The response has begun, and holds memory that returns only if it goes on.</param>
/// <param name="Gone">Cancelled when nobody waits for the answer any more.</param>
internal readonly record struct Requester(string Client, bool IsUnderway = false, CancellationToken Gone = default)
{
    public static Requester Of(HttpContext context)
    {
        var slot = Exchange.Of(context).Slot;
        return new(slot.Client, Gone: slot.InputClosed);
    }
}
