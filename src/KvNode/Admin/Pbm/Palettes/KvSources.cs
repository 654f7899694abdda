namespace KvNode.Admin.Pbm.Palettes;

/// <summary>The parts of the node that <see cref="KvPalette"/> uses.</summary>
internal sealed record KvSources
{
    /// <summary>The <see cref="Admin.Reporter"/> of this node.</summary>
    public required IActorRef Reporter { get; init; }

    /// <summary>Flushes the memtables to disk.</summary>
    public required Func<CancellationToken, Task> Flush { get; init; }

    /// <summary>Copies the node's data to a folder; says what it has copied.</summary>
    public required Func<string, Task<Answer>> BackUp { get; init; }

    public required AdminSettings Settings { get; init; }

    public required TimeProvider Time { get; init; }
}
