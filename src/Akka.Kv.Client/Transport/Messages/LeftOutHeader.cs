namespace Akka.Kv.Client.Transport.Messages;

internal static class LeftOutHeader
{
    /// <summary>An older node only counts the nodes that it has read.</summary>
    private const string Unnamed = "at least one node";

    /// <summary>The nodes without which a page was listed or deleted, in words for a message.</summary>
    public static string[] NodesIn(Answer page)
    {
        if (page.Header("Kv-Left-Out") is { } nodes)
            return nodes.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return page.Header("Kv-Acks")?.Split('/') is [var read, var all] && read != all ? [Unnamed] : [];
    }
}
