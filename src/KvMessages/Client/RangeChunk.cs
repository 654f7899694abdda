using Akka.Actor;

namespace KvMessages.Client;

/// <summary>The next entries of a range; none when there was much to skip.</summary>
/// <param name="Entries">In the order of their keys; live ones, unless <see cref="ListingPage.ImagesOnly"/>.</param>
/// <param name="IsLast">True if the range is complete; the reader must not ask for more.</param>
/// <param name="Stream">Whom to ask for the next chunk.</param>
/// <param name="Acks">Nodes that were scanned for a cluster's range; 0 for a node's own.</param>
/// <param name="From">Nodes in the ring; 0 for a node's own range.</param>
public sealed record RangeChunk(IReadOnlyList<Entry> Entries, bool IsLast, IActorRef Stream, int Acks, int From)
    : ClientReply(Acks, From)
{
    /// <summary>In a last chunk: the key after which more may follow, perhaps a deleted one; null = none do.</summary>
    public Key? Next { get; init; }

    /// <summary>The bytes of each entry's value; null unless <see cref="ListingPage.WantsSizes"/>.</summary>
    internal IReadOnlyList<int>? Sizes { get; init; }

    /// <summary>The addresses of the nodes without which this chunk or an earlier one was merged.</summary>
    internal IReadOnlyList<string> LeftOut { get; init; } = [];
}
