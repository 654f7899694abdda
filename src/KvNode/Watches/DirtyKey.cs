using KvNode.Requests;

namespace KvNode.Watches;

/// <summary>
/// A key that a watch has to read, and what each node has reported of it. A majority without the reporting node may
/// not have that entry yet, and the node will not report it again. So a report is settled only by a read that has
/// heard its node, or has found something at least as new.
/// </summary>
internal sealed class DirtyKey(Key key)
{
    private readonly List<(int Node, Change Change)> _reports = [];

    /// <summary>The node that the last read asked first, and then did without.</summary>
    private int? _bypassed;

    public Key Key => key;

    /// <summary>Whether any report, even a settled or replaced one, was more than a repeated absence.</summary>
    public bool MayBeDeleted { get; private set; }

    /// <summary>Whether there are reports, and all are of small values.</summary>
    public bool IsSmall => _reports.Count > 0 && _reports.TrueForAll(static report => report.Change.IsSmall);

    /// <summary>When the first of a series of failed reads began; null = the last one did not fail.</summary>
    public TimeSpan? FailingSince { get; set; }

    /// <summary>Stands for whatever a node may hold: only its own answer settles that.</summary>
    public static Change Unknown(Key key) => new(key, new Version(ulong.MaxValue - 1), IsTombstone: true);

    public void Add(int node, Change change)
    {
        MayBeDeleted |= !change.StaysAbsent;
        var at = _reports.FindIndex(report => report.Node == node);
        if (at < 0)
            _reports.Add((node, change));
        else if (change.Supersedes(_reports[at].Change))
            _reports[at] = (node, change);
    }

    public void Add(DirtyKey other)
    {
        MayBeDeleted |= other.MayBeDeleted;
        other._reports.ForEach(report => Add(report.Node, report.Change));
    }

    public bool IsSettledBy(Change? read) =>
        _reports.Count > 0 && !_reports.Exists(report => report.Change.Supersedes(read));

    public DirectedRead NextRead(WatchSources sources)
    {
        (int? Node, Change? Change) newest = default;
        foreach (var report in _reports)
        {
            if (Binds(report, sources) && report.Change.Supersedes(newest.Change))
                newest = report;
        }

        // If every majority includes a node that has reported the entry, the fastest replicas will do.
        var quorum = sources.Feeds.Quorum;
        var reporters = _reports.Count(report => report.Change == newest.Change && Binds(report, sources));
        if (reporters > quorum.From - quorum.Ack)
            return new DirectedRead(key, First: null, Insists: false);
        return new DirectedRead(key, newest.Node, Insists: newest.Node is not null && newest.Node == _bypassed);
    }

    /// <summary>Takes a read that began after all reports. A report whose node cannot be read is missed.</summary>
    /// <returns>False if the key must be read again.</returns>
    public bool Settle(DirectedRead read, ReadOutcome outcome, WatchSources sources)
    {
        var hasSucceeded = outcome.Reply is Found or NotFound;
        if (hasSucceeded)
        {
            _reports.RemoveAll(r => outcome.Heard.Contains(r.Node) || !r.Change.Supersedes(outcome.Newest));
            _bypassed = read.First;
        }

        if (read is { Insists: true, First: { } node } && outcome.Reply is not Unavailable
            && !outcome.Heard.Contains(node))
        {
            foreach (var report in _reports.Where(report => report.Node == node))
                sources.OwnerOf(key, node)?.Miss(report.Change.Version, "has not answered a read");
        }

        return hasSucceeded && !_reports.Exists(report => Binds(report, sources));
    }

    /// <summary>A read cannot ask a former owner; it transfers the key from a majority of them instead.</summary>
    private bool Binds((int Node, Change Change) report, WatchSources sources) =>
        sources.OwnerOf(key, report.Node)?.Needs(report.Change) == true;
}
