namespace KvSimulation.Clients;

/// <summary>An HTTP request, as a client sends it.</summary>
/// <param name="Query">Without the question mark.</param>
internal sealed record ApiRequest(string Method, string Path, string Query)
{
    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    /// <summary>Null = it has none.</summary>
    public byte[]? Body { get; init; }

    /// <summary>Of a range, a listing or a watch, which can name none: it stands in for the node's setting.</summary>
    public TimeSpan? Timeout { get; init; }
}
