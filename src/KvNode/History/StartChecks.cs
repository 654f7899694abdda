using KvNode.Membership;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.Journals;
using Check = System.Func<KvNode.History.StartFacts, KvNode.History.Verdict?>;

namespace KvNode.History;

/// <summary>
/// Decides whether a node serves its data, is refilled, or refuses to start. Quorums assume that a member still has
/// every write that it has acknowledged, so the data must be its own, of this ring, and no older than it left it.
/// </summary>
/// <remarks>
/// A start learns its <see cref="StartFacts"/> step by step, and has them judged before it acts on them. Read
/// <see cref="CheckedFolder"/> next. Two related questions stay open for as long as the node runs, and are not decided
/// here: whether the storage is readable (<see cref="RecoveryCheck"/>), and whether enough other nodes share
/// this node's ring (<see cref="RingAgreement"/>).
/// </remarks>
internal static class StartChecks
{
    /// <summary>
    /// A transaction's slot is named after a node's ordinal, and every ring uses the same ordinals. In another ring, an
    /// intent would look up the outcome of an unrelated transaction.
    /// </summary>
    private const string ForeignTransactions =
        "this node's data belongs to another ring, and includes transactions, whose records would collide with this "
        + "ring's. To keep the values, run the data as a ring of its own, and copy them with a snapshot. To join "
        + "without them, move the data folder (and database schema) aside. A backup of this ring may be restored "
        + "again, and must then be started with --join";

    private const string ForeignSnapshot =
        "this node's data was loaded from a snapshot, and its entries could replace newer ones in a running ring. To "
        + "join without this data, move the data folder aside, and start the node with --join. To write a snapshot "
        + "into a running ring, use 'akka-kv snapshot restore'";

    private const string AddressesInManual = "See 'Changing addresses' in docs/operate/members.md";

    /// <summary>
    /// The two ways to change addresses. The first starts with a command that refuses if the ring needs this folder.
    /// </summary>
    private const string NewAddress =
        "A node cannot change its address by itself. Keep the folder, and use the former address if you can. If only "
        + "this node has a new address, run 'pbm kv replace <former> <new>' on a running member, without --force. Once "
        + "that has succeeded, move the folder aside, and start this node with --join and without --peers. Otherwise "
        + "stop all nodes, run 'akka-kv backup' for each, move the folders aside, and start each node with --restore "
        + $"and the new --peers. With PostgreSQL the steps differ. {AddressesInManual}";

    /// <summary>
    /// In the order in which a start makes them. Only a join departs from this order: it may open the data (steps 4 to
    /// 6) early.
    /// </summary>
    private static readonly Check[] Checks =
    [
        // 1. Is the folder this node's?
        RefuseIf<FolderFacts>(
            f => f.Owner is not null && NodeAddress.Canonical(f.Owner) != f.Address
                && f.Stored is { Nodes.Length: > 1 } && f.Stored.Find(f.Address) is not null,
            f => $"the data folder belongs to the member {f.Owner}, but this node is {f.Address}. Keep the folder, "
                + "which that member needs, and start this node with its own. If this node's folder is lost and the "
                + $"other nodes are ready, start it with a new folder and --join. {AddressesInManual}"),

        // 2. May the data be taken into another ring? If --join stays on the command line, it must not merge a folder
        // that was mounted by mistake into the ring.
        RefuseIf<JoinFacts>(
            f => f is { Stored.Nodes.Length: > 1, IsFromSnapshot: false } && f.Other.Find(f.Address) is null,
            f => "kv.ring.join: this node's data folder belongs to another ring. To join with its data, "
                + $"first run 'pbm kv join {f.Address}' on a member of the new ring"),
        RefuseIf<JoinFacts>(
            f => RingLineage.IsSuperseded(f.Stored, f.Other, f.Address)
                || (f.HaveSameFounders && RingLineage.KnownMember(f.Other, f.Address) is not null),
            f => $"kv.ring.join: this node's data folder belongs to another ring, and {f.Address} has been a member of "
                + $"the new ring with another folder. {RingAgreement.ChooseFolder}"),
        RefuseIf<ForeignDataFacts>(
            f => f.IsFromSnapshot,
            _ => $"kv.ring.join: {ForeignSnapshot}"),
        RefuseIf<ForeignDataFacts>(
            f => f.HasTransactions,
            _ => $"kv.ring.join: {ForeignTransactions}"),
        RefuseIf<ForeignDataFacts>(
            f => f.OldValue is not null,
            f => "kv.ring.join: this node's data folder belongs to another ring, and has values that are "
                + $"{AgeOf(f.OldValue!)}. The new ring would treat them as deleted and drop them. Start the node in "
                + "its own ring, copy the values with a client, and then join with an empty folder"),

        // 3. Is the node in its ring?
        RefuseIf<RingFacts>(
            f => !f.IsPresent && f.IsNew,
            f => $"{f.Address} is not in the ring {MembersOf(f.Ring)}"),
        RefuseIf<RingFacts>(
            f => !f.IsPresent && f.Ring.Nodes.Any(node => node.Address == f.Address),
            f => $"{f.Address} has left the ring. To rejoin, start with an empty folder and --join"),
        RefuseIf<RingFacts>(
            f => !f.IsPresent,
            f => $"{f.Address} is not in the ring {MembersOf(f.Ring)}, which the data folder belongs to. {NewAddress}"),

        // 4. Does the configuration lead to this node's entries?
        RefuseIf<DatabaseFacts>(
            f => !f.Copy.Runs.IsEmpty && f.Copy.Address != f.Address && f.Ring.Find(f.Copy.Address) is not null,
            f => $"the database schema belongs to the member {f.Copy.Address}, but this node is {f.Address}: give each "
                + "node a schema of its own (kv.storage.postgres.schema)"),
        RefuseIf<ProviderFacts>(
            f => f is { Configured: null, Recorded: not null },
            f => $"the data folder {f.Folder} belongs to a node that stores its entries in {f.Recorded!.Place}: set "
                + $"kv.storage.provider = postgres. {Remedies.Refill}"),
        RefuseIf<ProviderFacts>(
            f => f is { Configured: not null, SqliteFile: not null },
            f => $"the data folder {f.Folder} belongs to a node that stores its entries in files ({f.SqliteFile}): set "
                + $"kv.storage.provider = sqlite. {Remedies.Refill}"),
        RefuseIf<ProviderFacts>(
            f => f is { Configured: not null, Recorded: not null } && f.Recorded.Id != f.Configured.Id,
            f => $"the data folder {f.Folder} belongs to table {f.Recorded!.Id} of {f.Recorded.Place}, but "
                + $"{f.Configured!.Place} holds table {f.Configured.Id}: restore the original table. "
                + Remedies.Refill),

        // 5. Is the table complete, and does it fit the journal? Each holds data that the other lacks.
        RefuseIf<JournalFileFacts>(
            f => f.IsNew && f.Checkpoint.SequenceNr > 0,
            f => $"{f.Path} is missing, but {f.State.Place} has events from it. {Remedies.PutBack}"),
        RefuseIf<JournalNameFacts>(
            f => JournalName.NumberOf(f.Name, f.State.Id) == 0,
            f => $"{f.Path} is not the journal of {f.State.Place}. {Remedies.PutBack}"),
        RefuseIf<JournalNameFacts>(
            f => JournalName.NumberOf(f.Name, f.State.Id) > JournalName.NumberOf(f.Checkpoint.Journal, f.State.Id),
            f => $"{f.State.Place} is an older copy: {f.Path} has later events. {Remedies.PutBack}"),
        RefuseIf<TableFacts>(
            f => f.Lacks.Count > 0,
            f => $"the storage provider's table {f.Place} does not support {string.Join(", ", f.Lacks)}, which every "
                + "node needs. Complete the table, or move the data to a built-in provider: save a snapshot with the "
                + "release that ran before, and start a new ring from it. See docs/operate/custom-storage.md"),

        // 6. Is the data what the last run left behind?
        LostIf(
            f => f.Table != f.History.Table,
            f => $"its entries were deleted or replaced: expected table {f.History.Table}, found {f.Table}"),
        LostIf(
            f => f.Copy is { } copy
                && (copy.Serial > f.History.Serial || !copy.Runs.All(run => f.History.Includes(run.Began, default))),
            _ => "its data folder is an older copy, or another folder has used its database since"),
        LostIf(
            f => f.Copy is { } copy && copy.Serial < f.History.Serial - 1,
            _ => "its database is an older copy"),
        LostIf(
            f => f.End.IsBefore(f.History.Runs[^1].Reached),
            f => "its journal (journal.db, segments, or the database) is an older copy, or was truncated: it ends with "
                + $"{f.End}, but had reached {f.History.Runs[^1].Reached}"),

        // 7. Must the node declare a data loss? A loss found in step 6 is declared only here, where the ring can be
        // changed.
        RefillIf<DamageFacts>(
            f => f.LostRanges != 0 && f.Copies != 1,
            f => $"its state has lost {f.LostRanges} ranges of keys to damage"),
        RefillIf<ReplicaFacts>(
            f => f.CountsAsIntact && f.Loss is not null,
            f => f.Loss!.Reason),
        // Without its GC watermarks, a replica would accept deleted values again. A refill copies the watermarks of the
        // other replicas.
        RefillIf<ReplicaFacts>(
            f => f.CountsAsIntact && f.Cutoff < f.History.Cutoff && f.Copies > 1,
            _ => "its file 'repairs' was deleted, or is an older copy"),

        // 8. May restored data mix with the ring's? A joining node checks this before the members hear of its join.
        RefuseIf<RestoreFacts>(
            f => f.IsToBeFilled && f.Origin.IsSnapshot,
            _ => ForeignSnapshot),
        RefuseIf<RestoreFacts>(
            f => f.IsToBeFilled && f.Origin.HasTransactions && f.Origin.IsForeignTo(f.Ring),
            f => $"{DoubtOf(f)}{ForeignTransactions}. To restore the whole cluster instead, see "
                + "docs/operate/node-backups.md"),
        RefuseIf<RestoreFacts>(
            f => f.IsToBeFilled && f.Origin.WhyBroken(f.Ring) is not null && f.OldValue.Value is not null,
            f => DoubtOf(f)
                + $"this node's data cannot be restored into this ring: {f.Origin.WhyBroken(f.Ring)}. The ring would "
                + $"treat values that it lacks as deleted, and drop them, if they are {AgeOf(f.OldValue.Value!)}. "
                + "To restore the whole cluster, stop all nodes, and start each from its own backup, with an empty "
                + "data folder, with kv.ring.nodes naming all members, and without --join. To keep the ring's current "
                + "data, give this node an empty data folder (and database schema) instead. Keep the present ones "
                + "until you have checked the result. See docs/operate/node-backups.md"),

        // 9. Has a peer seen later data of this node? Peers may answer long after the start.
        RefillIf<RollbackFacts>(
            f => !f.History.Includes(f.Run, f.Seen),
            f => $"its data is an older copy: {f.Peer} has seen it reach {f.Seen} in run {f.Run}"),
    ];

    /// <summary>The verdict of the first check that objects to these facts.</summary>
    public static Verdict Judge(StartFacts facts) =>
        Checks.Select(check => check(facts)).FirstOrDefault(verdict => verdict is not null) ?? new Verdict.Serve();

    private static Check RefuseIf<T>(Func<T, bool> applies, Func<T, string> message)
        where T : StartFacts =>
        facts => facts is T known && applies(known) ? new Verdict.Refuse(message(known)) : null;

    private static Check RefillIf<T>(Func<T, bool> applies, Func<T, string> reason)
        where T : StartFacts =>
        facts => facts is T known && applies(known) ? new Verdict.Refill(reason(known)) : null;

    /// <summary>Refills a node with peers, and refuses one without. A folder that has never run passes.</summary>
    private static Check LostIf(Func<RecoveryFacts, bool> applies, Func<RecoveryFacts, string> reason) => facts =>
    {
        if (facts is not RecoveryFacts { History.Runs.IsEmpty: false } found || !applies(found))
            return null;
        return found.HasPeers
            ? new Verdict.Refill(reason(found))
            : new Verdict.Refuse(
                $"this node has lost data, and has no peer to refill it: {reason(found)}. Put back the original data, "
                + "or restore a backup. To continue with the data as it is, move the file 'history' out of the data "
                + "folder");
    };

    /// <summary>An emptied or restored founder seems to have a new ring until it has heard from its peers.</summary>
    private static string DoubtOf(RestoreFacts facts) => facts is { Ring.Identity: 0, Origin.Ring: not 0 }
        ? "the member that has answered does not know its ring's identity. If that member has just been restored or "
            + "emptied, wait until it is ready, and start this node again. Otherwise, "
        : "";

    private static string MembersOf(RingState ring) => string.Join(", ", ring.Members.Select(member => member.Address));

    private static string AgeOf(Entry old) =>
        $"about as old as kv.tombstones.gc-grace or older, such as '{old.Key}', written "
        + $"{DateTimeOffset.FromUnixTimeMilliseconds(old.Version.Milliseconds):u}";
}
