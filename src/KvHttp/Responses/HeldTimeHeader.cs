using System.Globalization;

namespace KvHttp.Responses;

/// <summary>
/// Tells the time that versions go by. An empty batch has it, for a client that is about to do what cannot be undone.
/// On other answers it warns that a key which seems to have no value may get it back when the clocks return.
/// </summary>
internal static class HeldTimeHeader
{
    public static void Add(HttpResponse response, HttpSettings settings)
    {
        if (settings.HeldTime is { } heldTime)
            response.Headers["Kv-Held-Time"] = heldTime().ToString(CultureInfo.InvariantCulture);
    }
}
