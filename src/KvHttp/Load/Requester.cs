using KvHttp.Connections;

namespace KvHttp.Load;

/// <summary>Who waits for a request's admission.</summary>
/// <param name="Client">See <see cref="ConnectionSlot.Client"/>.</param>
/// <param name="Gone">Cancelled when nobody waits for the answer any more.</param>
internal readonly record struct Requester(string Client, CancellationToken Gone = default)
{
    public static Requester Of(HttpContext context) => Of(Exchange.Of(context).Slot);

    private static Requester Of(ConnectionSlot slot) => new(slot.Client, slot.InputClosed);
}
