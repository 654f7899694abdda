using System.Text;

namespace KvHttp.Store;

/// <summary>Tells a client which nodes a range has not read, and so whose writes below a quorum it may lack.</summary>
internal static class LeftOutHeader
{
    /// <summary>Keeps a response's headers within the 4 KiB that proxies commonly allow.</summary>
    private const int MaxNodes = 10;

    public static void Set(HttpResponse response, RangeChunk chunk)
    {
        if (chunk.LeftOut.Count > 0)
            response.Headers["Kv-Left-Out"] = string.Join(", ", chunk.LeftOut.Take(MaxNodes).Select(ToAscii));
    }

    private static string ToAscii(string address) => Ascii.IsValid(address) ? address : Uri.EscapeDataString(address);
}
