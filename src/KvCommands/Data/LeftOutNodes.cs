namespace KvCommands.Data;

/// <summary>Until it is disposed, gathers the nodes that a client's listings and deletions go on without.</summary>
internal sealed class LeftOutNodes : IDisposable
{
    private readonly KvClient _client;

    /// <param name="earlier">Those of the run that is resumed.</param>
    public LeftOutNodes(KvClient client, IReadOnlyList<string>? earlier = null)
    {
        _client = client;
        Nodes = earlier ?? [];
        client.Ring.NodeLeftOut += Add;
    }

    public IReadOnlyList<string> Nodes { get; private set; }

    /// <summary>Says nothing if all nodes were read.</summary>
    public void Warn(Action<string> note)
    {
        if (Nodes.Count == 0)
            return;
        note(
            $"Warning: The ring left out {string.Join(" and ", Nodes)} for being down or too slow. Only writes below "
            + "a quorum, as with ack=1, can have been missed. If you make such writes, repeat the command once all "
            + "nodes answer.");
    }

    public void Dispose() => _client.Ring.NodeLeftOut -= Add;

    private void Add(string node) => Nodes = [.. Nodes.Union([node])];
}
