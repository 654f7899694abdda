namespace KvCommands.Data;

/// <summary>Until it is disposed, gathers the nodes that a client's listings and deletions go on without.</summary>
internal sealed class LeftOutNodes : IDisposable
{
    private readonly KvClient _client;

    /// <param name="earlier">The nodes left out by the run that is resumed.</param>
    public LeftOutNodes(KvClient client, IReadOnlyList<string>? earlier = null)
    {
        _client = client;
        Nodes = earlier ?? [];
        client.Ring.NodeLeftOut += Add;
    }

    public IReadOnlyList<string> Nodes { get; private set; }

    /// <summary>Null if all nodes were read.</summary>
    public string? ListingWarning => Warning("The result may lack writes that were made below a quorum");

    /// <inheritdoc cref="ListingWarning"/>
    public string? DeletionWarning => Warning("Keys may still exist if they were written below a quorum");

    public void Dispose() => _client.Ring.NodeLeftOut -= Add;

    private string? Warning(string consequence) => Nodes.Count == 0
        ? null
        : $"The ring left out {string.Join(" and ", Nodes)} for being down or too slow. {consequence}, as with "
            + "ack=1. If you make such writes, repeat the command once all nodes answer.";

    private void Add(string node) => Nodes = [.. Nodes.Union([node])];
}
