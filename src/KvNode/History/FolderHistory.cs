using System.Collections.Immutable;
using KvMessages.Peer;
using KvNode.Replica.Journaling;
using KvNode.Restore;

namespace KvNode.History;

/// <summary>
/// What a data folder records of its own past, so that the node notices when its data was replaced or rolled back. The
/// journal and the database must match this history, and the history must include all progress that a peer has seen the
/// node make.
/// </summary>
internal sealed record FolderHistory
{
    /// <summary>Older runs are forgotten. A peer's report about a forgotten run is not checked.</summary>
    public const int MaxRuns = 64;

    public static FolderHistory None { get; } = new();

    /// <summary>The node that the data belongs to; empty if none has run with it.</summary>
    public string Address { get; init; } = "";

    /// <summary>The node's incarnation in the ring.</summary>
    public long Incarnation { get; init; }

    /// <summary>The id of the entry table.</summary>
    public string Table { get; init; } = "";

    /// <summary>
    /// Counts the saves if the entries are in a database; otherwise 0. The folder's history is saved before the
    /// database's copy, so the copy's serial is the same or one lower.
    /// </summary>
    public long Serial { get; init; }

    /// <summary>The highest cutoff among the node's GC watermarks.</summary>
    public Version Cutoff { get; init; }

    /// <summary>
    /// The entries hold no value that was deleted before this time, in Unix milliseconds. Null if the release that
    /// saved the history did not record that.
    /// </summary>
    public long? CurrentUntil { get; init; }

    public Lineage? Lineage { get; init; }

    /// <summary>
    /// The lineage of data that still waits for its <see cref="RestoreCheck"/>, such as a restored backup; otherwise
    /// null.
    /// </summary>
    public Lineage? Origin { get; init; }

    /// <summary>Oldest first.</summary>
    public ImmutableList<NodeRun> Runs { get; init; } = [];

    /// <summary>The latest progress that each peer has reported, by its address.</summary>
    public ImmutableSortedDictionary<string, FolderProgress> Peers { get; init; } =
        ImmutableSortedDictionary.Create<string, FolderProgress>(StringComparer.Ordinal);

    /// <summary>The part that a database keeps as its copy: only the last run, and no peers.</summary>
    public FolderHistory ForDatabase => this with { Runs = [Runs[^1]], Peers = None.Peers };

    /// <summary>The history of a folder that a backup has just filled.</summary>
    public static FolderHistory Restored(Lineage backup) => new() { Origin = backup };

    /// <summary>Describes the database dump that holds this history.</summary>
    public RestoredBackup ToDump() => new(Address, Lineage?.Ring ?? 0, Share: null)
    {
        Time = Lineage?.Time ?? 0,
        HasTransactions = Lineage?.HasTransactions ?? false,
        // The history is saved only now and then, but the cutoff rises a whole repair before its tombstones can go.
        Watermarks = CurrentUntil is { } current ? BackupWatermarks.Uniform(current, Cutoff.Milliseconds) : null,
    };

    /// <summary>Ends the last run where the journal was found to end, and adds a run.</summary>
    /// <param name="now">Milliseconds since the Unix epoch.</param>
    /// <param name="isIntact">Whether the data still has what the last run had made durable.</param>
    public FolderHistory Begin(long now, JournalPosition found, bool isIntact)
    {
        if (Runs is not [.., var last])
            return this with { Runs = [new NodeRun(now, default)] };
        // The journal's end may not be synced yet, so the new run begins at the last position known to be durable.
        var next = new NodeRun(Math.Max(now, last.Began + 1), isIntact ? last.Reached : default);
        // The start has compared the journal only with the last run, which may have recorded little. If the journal
        // ends before an earlier run's position, lower that position, so that a peer that has seen more still reveals
        // the loss.
        var earlier = Runs.SkipLast(1).TakeLast(MaxRuns - 2)
            .Select(run => isIntact && found.IsBefore(run.Reached) ? run with { Reached = found } : run);
        return this with { Runs = [.. earlier, last with { Reached = found }, next] };
    }

    /// <summary>The present run has made the journal durable up to here.</summary>
    public FolderHistory Reach(JournalPosition durable) => Runs[^1].Reached.IsBefore(durable)
        ? this with { Runs = Runs.SetItem(Runs.Count - 1, Runs[^1] with { Reached = durable }) }
        : this;

    /// <summary>
    /// Whether the data has reached this position in this run. Positions are compared only within one run, so an older
    /// copy of the folder cannot hide its rollback by writing until its journal is as long as the original's.
    /// </summary>
    public bool Includes(long run, JournalPosition position) => Runs.FindLast(one => one.Began == run) is { } known
        ? !known.Reached.IsBefore(position)
        : Runs.Count == MaxRuns && run < Runs[0].Began;

    public override string ToString() => HistoryText.Write(this);
}

/// <summary>The time from one start of a node to its end.</summary>
/// <param name="Began">Milliseconds since the Unix epoch. It rises with every run, and so identifies the run.</param>
/// <param name="Reached">Where the journal ended; in the last run, how far it is known to be durable.</param>
internal sealed record NodeRun(long Began, JournalPosition Reached);
