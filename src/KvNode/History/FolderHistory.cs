using System.Collections.Immutable;
using KvMessages.Peer;
using KvNode.Replica.Journaling;

namespace KvNode.History;

/// <summary>
/// What a data folder records of its own past, so that the node notices when its data is not what it left behind. The
/// journal and a database must match it, and it must include whatever a peer has seen of the node.
/// </summary>
internal sealed record FolderHistory
{
    /// <summary>Older runs are forgotten, and what a peer has seen of them is taken on trust.</summary>
    public const int MaxRuns = 64;

    public static FolderHistory None { get; } = new();

    /// <summary>The node that the data belongs to; empty if none has run with it.</summary>
    public string Address { get; init; } = "";

    /// <summary>The node's incarnation in the ring.</summary>
    public long Incarnation { get; init; }

    /// <summary>The id of the entry table.</summary>
    public string Table { get; init; } = "";

    /// <summary>
    /// One more than that of the database's copy, which is saved next. So that copy is equal, or one behind.
    /// </summary>
    public long Serial { get; init; }

    /// <summary>The highest cutoff among the node's GC watermarks.</summary>
    public Version Cutoff { get; init; }

    public Lineage? Lineage { get; init; }

    /// <summary>The lineage of restored data, until the ring is known not to purge that data wrongly.</summary>
    public Lineage? Origin { get; init; }

    /// <summary>Oldest first.</summary>
    public ImmutableList<NodeRun> Runs { get; init; } = [];

    /// <summary>The latest progress that each peer has reported, by its address.</summary>
    public ImmutableSortedDictionary<string, FolderProgress> Peers { get; init; } =
        ImmutableSortedDictionary.Create<string, FolderProgress>(StringComparer.Ordinal);

    /// <summary>What a database keeps of it.</summary>
    public FolderHistory ForDatabase => this with { Runs = [Runs[^1]], Peers = None.Peers };

    /// <summary>The history of a folder that a backup has just filled.</summary>
    public static FolderHistory Restored(Lineage backup) => new() { Origin = backup };

    /// <summary>Ends the last run where the journal was found to end, and adds a run.</summary>
    /// <param name="now">Milliseconds since the Unix epoch.</param>
    /// <param name="isIntact">Whether the data still has what the last run had made durable.</param>
    public FolderHistory Begin(long now, JournalPosition found, bool isIntact)
    {
        if (Runs is not [.., var last])
            return this with { Runs = [new NodeRun(now, default)] };
        // The journal's end may not be synced yet, so the new run does not vouch for it.
        var next = new NodeRun(Math.Max(now, last.Began + 1), isIntact ? last.Reached : default);
        // A short run has vouched for little, and must not hide that the journal lacks what earlier ones had reached.
        var earlier = Runs.SkipLast(1).TakeLast(MaxRuns - 2)
            .Select(run => isIntact && found.IsBefore(run.Reached) ? run with { Reached = found } : run);
        return this with { Runs = [.. earlier, last with { Reached = found }, next] };
    }

    /// <summary>The present run has made the journal durable up to here.</summary>
    public FolderHistory Reach(JournalPosition durable) => Runs[^1].Reached.IsBefore(durable)
        ? this with { Runs = Runs.SetItem(Runs.Count - 1, Runs[^1] with { Reached = durable }) }
        : this;

    /// <summary>
    /// Whether the data has passed through this point. Each run is compared by itself, so a copy that was put back
    /// cannot hide by writing until it has caught up.
    /// </summary>
    public bool Includes(long run, JournalPosition position) => Runs.FindLast(one => one.Began == run) is { } known
        ? !known.Reached.IsBefore(position)
        : Runs.Count == MaxRuns && run < Runs[0].Began;

    public override string ToString() => HistoryText.Write(this);
}

/// <summary>The time from one start of a node to its end.</summary>
/// <param name="Began">Milliseconds since the Unix epoch, and above that of the run before.</param>
/// <param name="Reached">Where the journal ended; in the last run, how far it is known to be durable.</param>
internal sealed record NodeRun(long Began, JournalPosition Reached);
