using System.Text;

namespace KvNode.Restore;

/// <summary>
/// The rules for founding a ring from a snapshot. A loaded entry has a higher version than the writes that were made
/// while the snapshot was saved, and may have been deleted since. So it must reach no ring but the one that it founds.
/// docs/design/repair.md has the argument.
/// </summary>
internal static class SnapshotRules
{
    /// <summary>How long a founder waits for its clock to pass the snapshot's last write.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);

    /// <summary>Low versions lie in the first 199 days of 1970.</summary>
    private const long LowMilliseconds = 1L << 34;

    private const string StartOver =
        "Stop all founders, empty their data folders, and start each with the same --restore and --id";

    /// <summary>What a founder with an empty folder does with its snapshot.</summary>
    /// <param name="configured">The ring that the founder would begin.</param>
    /// <param name="found">The ring of the first node that has answered; null if none has.</param>
    /// <param name="joinsAnyRing"><c>kv.ring.found-together</c>.</param>
    public static LoadChoice Choose(RingState configured, string address, RingState? found, bool joinsAnyRing)
    {
        if (found is null)
            return LoadChoice.Load;
        if (configured.WhyForeign(found) is null)
            return found.Find(address) is { First: 0, IsDead: false } ? LoadChoice.Load : LoadChoice.StartEmpty;
        // A founder with other peers has no ring yet. The two report each other once both run.
        if (found is { Identity: 0, HasChanged: false })
            return LoadChoice.Load;
        return joinsAnyRing || found.Find(address) is not null ? LoadChoice.StartEmpty : LoadChoice.Refuse;
    }

    /// <summary>
    /// The version of every loaded entry. It depends on no clock, so all founders choose the same one, and their hash
    /// trees agree. No founder has its ordinal.
    /// </summary>
    /// <param name="lastWrite">The time in the snapshot's highest version, in Unix milliseconds.</param>
    public static Version VersionOf(long lastWrite) => Version.Of(lastWrite + 1, Version.MaxField, Version.MaxField);

    /// <summary>
    /// The version with <c>--allow-lower-tokens</c>, where the last write may lie so far ahead that no new write could
    /// beat it. It has 44 bits of the id's hash, so that an ETag from another snapshot's ring does not match.
    /// </summary>
    public static Version LowVersionOf(string id)
    {
        var bits = new Version(XxHash64.Hash(Encoding.UTF8.GetBytes(id)));
        return Version.Of(1 + bits.Milliseconds % LowMilliseconds, bits.Counter, Version.MaxField);
    }

    /// <summary>The partitions that a founder loads: its own, in a ring that has not applied zones yet.</summary>
    public static BackupShare ShareOf(RingState configured, string address, int copies)
    {
        var ring = HashRing.Of(configured);
        var owned = RingShares.OwnedBy(configured.Find(address)!.Member, ring, copies);
        return new BackupShare([.. ring.Members.Select(node => node.Address)], copies, [.. owned], NewMembers: null);
    }

    /// <summary>
    /// Describes a load as a backup. A release that knows no snapshots sees the backup of a ring of its own, and so
    /// merges it with no other.
    /// </summary>
    public static RestoredBackup AsBackup(string address, LoadedSnapshot snapshot, BackupShare share) =>
        new(address, Math.Max(1, XxHash64.Hash(Encoding.UTF8.GetBytes(NameOf(snapshot)))), share)
        {
            Time = new Version(snapshot.Version).Milliseconds,
            Snapshot = snapshot,
        };

    /// <summary>What has become of a node's loaded entries, now that it has this ring.</summary>
    public static LoadState StateOf(RestoreRecord? record, RingState ring, string address)
    {
        if (record is not { Backup.Snapshot: not null, IsMerged: false }
            || ring.Find(address) is not { IsDead: false })
            return LoadState.Usable;
        if (RestoreRules.IsFounding(ring, address) && !IsVoteVoid(record, ring))
            return LoadState.Usable;
        return record.IsAdmitted ? LoadState.StaleWithWrites : LoadState.Stale;
    }

    /// <summary>
    /// Judges a new ring of which some node has loaded a snapshot. The ring belongs to a snapshot once most founders
    /// have loaded it. Any two majorities meet, so neither another snapshot nor a running ring can have one too.
    /// </summary>
    /// <param name="answers">The record of each node that has answered, by its address.</param>
    /// <param name="now">Ring time, in Unix milliseconds.</param>
    public static BackupCheck Check(RingState ring, IReadOnlyDictionary<string, RestoreRecord?> answers, long now)
    {
        string[] founders =
            [.. ring.Present.Where(node => !node.IsDead && node.Ordinal < ring.Founders).Select(node => node.Address)];
        var loads = answers.Where(answer => answer.Value?.Backup?.Snapshot is not null)
            .OrderBy(answer => answer.Key, StringComparer.Ordinal)
            .Select(answer => new Load(answer.Key, answer.Value!)).ToList();
        string[] empty = [.. founders.Where(answers.ContainsKey).Except(loads.Select(load => load.Node))];
        var areUsable = loads.TrueForAll(load => StateOf(load.Record, ring, load.Node) == LoadState.Usable);
        var admitted = areUsable ? loads.Find(load => load.Record.IsAdmitted) : null;
        var voters = admitted?.Record.Voters ?? (areUsable ? MajorityOf(loads, ring, founders.Length) : null);
        // Starting over would lose what a ring has taken since it began to serve.
        var remedy = admitted is null
            ? StartOver
            : $"The ring was founded from {NameOf(admitted.Snapshot)}. Empty the data folder of each founder that is "
                + "at fault, and start it again, so that it is refilled";
        var isComplete = Array.TrueForAll(founders, answers.ContainsKey);
        var loss = isComplete ? LossOf(loads, ring) : null;
        return new BackupCheck(Foreign: null, TooFarApart: null, HasMajority: voters is not null)
        {
            IsComplete = isComplete,
            Voters = voters,
            Loss = loss,
            SnapshotFault = WhyMixed(ring, answers, remedy) ?? WhyClockWasAhead(loads, now, remedy)
                ?? (voters is null ? WhyTooFew(loads, empty, founders.Length) : null)
                // Once the ring has served, it closes only the lost partitions.
                ?? (admitted is null && loss is not null ? WhyUncovered(loss, loads[0].Snapshot, empty) : null),
        };
    }

    /// <summary>The founders that do not know yet that they have to fetch their share.</summary>
    public static string[] Unaware(RingState ring, IReadOnlyDictionary<string, RestoreRecord?> answers) =>
        [.. answers.Keys.Where(node => answers[node] is null && RestoreRules.IsFounding(ring, node))];

    /// <summary>
    /// Whether a voter was an emptied member of an older ring, and so had no vote. A voter that loses its folder later
    /// keeps its first incarnation.
    /// </summary>
    private static bool IsVoteVoid(RestoreRecord record, RingState ring) => record.Voters is { } voters
        && ring.Nodes.Take(ring.Founders).Any(
            node => node.First > 0 && node.First < voters.GetValueOrDefault(node.Address));

    private static Dictionary<string, long>? MajorityOf(List<Load> loads, RingState ring, int founders)
    {
        var voters = loads.Select(load => ring.Find(load.Node)).OfType<RingNode>().Where(node => node.First > 0)
            .ToDictionary(node => node.Address, node => node.First);
        return 2 * voters.Count > founders ? voters : null;
    }

    /// <summary>A founder that has lost its data may hold any backup, which its refill checks.</summary>
    private static string? WhyMixed(RingState ring, IReadOnlyDictionary<string, RestoreRecord?> answers, string remedy)
    {
        var sources = (
            from answer in answers.OrderBy(answer => answer.Key, StringComparer.Ordinal)
            let backup = answer.Value?.Backup
            where backup is not null && (backup.Snapshot is not null || RestoreRules.IsFounding(ring, answer.Key))
            group answer.Key by backup.Snapshot is { } snapshot ? NameOf(snapshot) : "a node backup" into source
            select $"{source.Key} on {string.Join(", ", source)}").ToList();
        return sources.Count > 1
            ? $"the founders were restored from different snapshots or backups: {string.Join("; ", sources)}. {remedy}"
            : null;
    }

    private static string? WhyClockWasAhead(List<Load> loads, long now, string remedy) =>
        loads.Find(load => load.Snapshot.SkippedUntil > now) is { } early
            ? $"the clock of {early.Node} was ahead when it loaded the snapshot, so it skipped entries that have not "
                + $"expired yet. Correct that clock. {remedy}"
            : null;

    private static string? WhyTooFew(List<Load> loads, string[] empty, int founders) => 2 * empty.Length >= founders
        ? $"{string.Join(", ", empty)} started without {NameOf(loads[0].Snapshot)}, which most founders must load. If "
            + $"their ring is in use, empty the data folder of {string.Join(", ", loads.Select(load => load.Node))}. "
            + $"Otherwise start over. {StartOver}"
        : null;

    /// <summary>
    /// The partitions that no founder has loaded. The first founder to merge has settled them for all: whatever is lost
    /// later is a matter for refills.
    /// </summary>
    private static RestoreLoss? LossOf(List<Load> loads, RingState ring)
    {
        if (loads.Find(load => load.Record.IsMerged) is { } merged)
            return merged.Record.Loss;
        var lost = Enumerable.Range(0, Key.Partitions).Except(loads.SelectMany(load => load.Partitions)).ToHashSet();
        var missing = ring.Nodes.Take(ring.Founders).Select(node => node.Address)
            .Except(loads.Select(load => load.Node)).Order(StringComparer.Ordinal);
        return lost.Count > 0 ? new RestoreLoss(lost.Count, [.. missing]) { Closed = lost } : null;
    }

    private static string WhyUncovered(RestoreLoss loss, LoadedSnapshot snapshot, string[] empty)
    {
        var cause = empty.Length > 0
            ? $"{string.Join(", ", empty)} started without it"
            : "founders were removed, or have different numbers of copies";
        return $"no founder has loaded {loss.Partitions} of the {Key.Partitions} partitions of {NameOf(snapshot)}, "
            + $"because {cause}. {StartOver}";
    }

    private static string NameOf(LoadedSnapshot snapshot) => $"the snapshot {snapshot.Id}"
        + (snapshot.Version == LowVersionOf(snapshot.Id).Value ? " with --allow-lower-tokens" : "");

    private sealed record Load(string Node, RestoreRecord Record)
    {
        public LoadedSnapshot Snapshot => Record.Backup!.Snapshot!;

        public IReadOnlyList<int> Partitions => Record.Backup!.Share!.Partitions;
    }
}

internal enum LoadChoice
{
    /// <summary>No ring seems to exist, or the ring still waits for this founder.</summary>
    Load,

    /// <summary>The ring exists, and gives the node its data.</summary>
    StartEmpty,

    /// <summary>The peers run a ring that this node is not part of.</summary>
    Refuse,
}

internal enum LoadState
{
    /// <summary>The node has loaded nothing, is founding its ring, or has founded it.</summary>
    Usable,

    /// <summary>The ring is older than the load. No other node has seen the entries, so they are dropped.</summary>
    Stale,

    /// <summary>The same, but the node was admitted, and may have taken writes. An operator has to decide.</summary>
    StaleWithWrites,
}
