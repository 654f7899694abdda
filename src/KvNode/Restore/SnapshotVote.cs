namespace KvNode.Restore;

/// <summary>
/// The founders' vote on the snapshot of a new ring. The ring belongs to a snapshot once most founders have loaded it.
/// Any two majorities meet, so neither another snapshot nor a running ring can have one too.
/// </summary>
/// <remarks>
/// A founder that has loaded nothing merges like the others. If it has entries of its own, it keeps serving until a
/// loaded node is approved. From then on, a late founder with another snapshot, or with a clock that was ahead, stops
/// only itself: the others go on serving, but do not merge until it is emptied or removed.
/// </remarks>
internal sealed class SnapshotVote
{
    private const string StartOver =
        "If the ring has not served yet, stop all founders, move their data folders aside, and start each with the "
        + "same --restore and --id, and for the snapshot of a follower the same --at";

    private readonly RingState _ring;
    private readonly IReadOnlyDictionary<string, RestoreRecord?> _answers;
    private readonly string[] _founders;
    private readonly List<Load> _loads;

    /// <summary>The founders that have answered, and have loaded no snapshot.</summary>
    private readonly string[] _empty;

    /// <summary>The loads that have skipped entries which are still alive by ring time.</summary>
    private readonly List<Load> _early;

    /// <param name="answers">The record of each node that has answered, by its address.</param>
    /// <param name="now">Ring time, in Unix milliseconds.</param>
    public SnapshotVote(RingState ring, IReadOnlyDictionary<string, RestoreRecord?> answers, long now)
    {
        _ring = ring;
        _answers = answers;
        _founders =
            [.. ring.Present.Where(node => !node.IsDead && node.Ordinal < ring.Founders).Select(node => node.Address)];
        _loads = [.. Answers.Where(answer => answer.Value?.Backup?.Snapshot is not null)
            .Select(answer => new Load(answer.Key, answer.Value!))];
        _empty = [.. _founders.Where(answers.ContainsKey).Except(_loads.Select(load => load.Node))];
        // An approved load has passed this check, and may have served since.
        _early = _loads.FindAll(load => !load.Record.IsApproved && load.Snapshot.SkippedUntil > now);
    }

    private IEnumerable<KeyValuePair<string, RestoreRecord?>> Answers =>
        _answers.OrderBy(answer => answer.Key, StringComparer.Ordinal);

    /// <summary>
    /// The nodes by what they were restored from. A node that has lost its data may hold any backup, which its refill
    /// checks.
    /// </summary>
    private IEnumerable<IGrouping<string, string>> Sources =>
        from answer in Answers
        let backup = answer.Value?.Backup
        where backup is not null && (backup.Snapshot is not null || RestoreRules.IsFounding(_ring, answer.Key))
        group answer.Key by backup.Snapshot is { } snapshot ? SnapshotRules.NameOf(snapshot) : "a node backup";

    /// <summary>What the vote means for one node.</summary>
    public BackupCheck ResultFor(string self)
    {
        var isComplete = Array.TrueForAll(_founders, _answers.ContainsKey);
        var check = BackupCheck.None with { IsComplete = isComplete, Loss = isComplete ? Loss() : null };
        // A stale load shows that the ring is older than the vote.
        if (!_loads.TrueForAll(load => SnapshotRules.StateOf(load.Record, _ring, load.Node) == LoadState.Usable))
            return Undecided(check, voters: null);
        return _loads.Find(load => load.Record.IsApproved) is { } approved
            ? Decided(check, approved, self)
            : Undecided(check, Majority());
    }

    /// <summary>No founder that has answered has served, so any fault stops them all.</summary>
    private BackupCheck Undecided(BackupCheck check, IReadOnlyDictionary<string, long>? voters)
    {
        var fault = WhyMixed() ?? WhyClockWasAhead() ?? (voters is null ? WhyTooFew() : null) ?? WhyUncovered(check);
        return check with
        {
            HasMajority = voters is not null && fault is null,
            Voters = voters,
            SnapshotFault = fault is null ? null : $"{fault}. {StartOver}",
        };
    }

    /// <summary>
    /// The ring may have served, so a fault stops only the founders that have it. Partitions that no founder has loaded
    /// are closed, and the others are served.
    /// </summary>
    private BackupCheck Decided(BackupCheck check, Load approved, string self)
    {
        check = check with { HasMajority = true, Voters = approved.Record.Voters };
        if ((WhyMixed() ?? WhyClockWasAhead()) is not { } cause)
            return check;
        var name = SnapshotRules.NameOf(approved.Snapshot);
        string[] atFault = [.. Sources.Where(source => source.Key != name).SelectMany(nodes => nodes)
            .Union(_early.Select(load => load.Node))];
        var fault = $"{cause}. The ring was founded from {name}. Stop {string.Join(", ", atFault)}, move the data "
            + "folder there aside, and start again, so that the ring refills it. Leave the other nodes as they are";
        // If two snapshots were approved, neither side would give way to the other.
        var hasRival = Array.Exists(atFault, node => _answers[node]!.IsApproved);
        // The majority is not this node's then. It would outlast the fault once no loaded founder answers.
        return atFault.Contains(self) || hasRival
            ? check with { HasMajority = false, SnapshotFault = fault }
            : check with { FaultOfOthers = fault };
    }

    private Dictionary<string, long>? Majority()
    {
        var voters = _loads.Select(load => _ring.Find(load.Node)).OfType<RingNode>().Where(node => node.First > 0)
            .ToDictionary(node => node.Address, node => node.First);
        return 2 * voters.Count > _founders.Length ? voters : null;
    }

    /// <summary>
    /// The partitions that no founder has loaded. The first founder to merge has settled them for all: whatever is lost
    /// later is a matter for refills.
    /// </summary>
    private RestoreLoss? Loss()
    {
        if (_loads.Find(load => load.Record.IsMerged) is { } merged)
            return merged.Record.Loss;
        var lost = Enumerable.Range(0, Key.Partitions).Except(_loads.SelectMany(load => load.Partitions)).ToHashSet();
        var missing = _ring.Nodes.Take(_ring.Founders).Select(node => node.Address)
            .Except(_loads.Select(load => load.Node)).Order(StringComparer.Ordinal);
        return lost.Count > 0 ? new RestoreLoss(lost.Count, [.. missing]) { Closed = lost } : null;
    }

    private string? WhyMixed()
    {
        var sources = Sources.Select(source => $"{source.Key} on {string.Join(", ", source)}").ToList();
        return sources.Count > 1
            ? $"the founders were restored from different snapshots or backups: {string.Join("; ", sources)}"
            : null;
    }

    private string? WhyClockWasAhead() => _early is [var early, ..]
        ? $"the clock of {early.Node} was ahead when it loaded the snapshot, so it skipped entries that have not "
            + "expired yet. Correct that clock"
        : null;

    private string? WhyTooFew() => 2 * _empty.Length >= _founders.Length
        ? $"{string.Join(", ", _empty)} started without {SnapshotRules.NameOf(_loads[0].Snapshot)}, which most "
            + "founders must load. If their ring is in use, move aside the data folder of "
            + string.Join(", ", _loads.Select(load => load.Node))
        : null;

    private string? WhyUncovered(BackupCheck check)
    {
        if (check.Loss is not { } loss)
            return null;
        var cause = _empty.Length > 0
            ? $"{string.Join(", ", _empty)} started without it"
            : "founders were removed, or have different numbers of copies";
        return $"no founder has loaded {loss.Partitions} of the {Key.Partitions} partitions of "
            + $"{SnapshotRules.NameOf(_loads[0].Snapshot)}, because {cause}";
    }

    private sealed record Load(string Node, RestoreRecord Record)
    {
        public LoadedSnapshot Snapshot => Record.Backup!.Snapshot!;

        public IReadOnlyList<int> Partitions => Record.Backup!.Share!.Partitions;
    }
}
