using KvMessages.Repair;
using KvMessages.Replica;
using KvSimulation.Invariants;
using Step = System.Action<KvSimulation.Invariants.KeyLedger>;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>Stories of one key on one replica, with and without a mistake.</summary>
public sealed class KeyLedgerTests
{
    private static readonly Key Key = Key.Of("k");

    private static readonly Dictionary<string, (string Says, Step[] Steps)> Mistakes = new()
    {
        ["older entry"] = ($"commits value {V(1)} over the newer value {V(2)}", [Commit(Put(2), Put(1))]),
        ["same entry again"] = ($"commits value {V(2)} again", [Commit(Put(2), Put(2))]),
        ["value over its expiry"] = ("over the newer tombstone", [Commit(Put(2).Expire(), Put(2))]),
        ["purge of a newer row"] = ("commits the purge", [Commit(Put(2), Purge(1))]),
        ["read goes back"] = ($"has had value {V(2)} since", [Commit(Put(1), Put(2)), Read(Put(2)), Read(Put(1))]),
        ["read misses a write"] = ("returns no row, but", [Commit(Put(1)), Written(Put(1)), Read(null)]),
        ["stale cache"] = ($"confirms {V(1)}, but", [Commit(Put(1), Put(2)), Written(Put(2)), Confirm(1)]),
        ["read before the commit"] = ("which its journal lacks", [Read(Put(1))]),
        ["read loses the tag"] = ("which its journal lacks", [Commit(Lift(1, 3)), Read(Put(3))]),
        ["low bound"] = ("knows no version above", [Commit(Put(2)), Written(Put(2)), Bound(1)]),
        ["written before the commit"] = ("for committed", [Written(Put(1))]),
        ["acknowledged before the commit"] = ("acknowledges value", [Acknowledge(Put(1))]),
        ["denied after a read"] = ("but has shown it", [Commit(Put(1), Put(2)), Read(Put(1)), Deny(1, 2)]),
        ["denied after a confirmation"] = ("but has shown it", [Commit(Put(1), Put(2)), Confirm(1), Deny(1, 2)]),
        ["confirmation forgotten"] = ($"would call {V(1)} never", [Commit(Put(1)), Confirm(1), Remember(2)]),
        ["earlier read forgotten"] =
            ($"would call {V(1)} never", [Commit(Put(1), Put(2)), Read(Put(1)), Read(Put(2)), Remember(2)]),
        ["denied after a write-back"] = ("but has shown it", [Commit(Put(1), Put(2)), WriteBack(Put(1)), Deny(1, 2)]),
        ["denied after a lift"] = ("lifted to", [Commit(Lift(1, 3), Put(4)), WriteBack(Lift(1, 3)), Deny(1, 4)]),
        ["write-back after a denial"] = ("has called never", [Commit(Put(1), Put(2)), Deny(1, 2), WriteBack(Put(1))]),
        ["repair after a denial"] = ("has called never", [Commit(Put(1), Put(2)), Deny(1, 2), Repair(Put(1))]),
        ["shown entry replaced"] = ("but has shown it", [Commit(Put(1), Put(2)), Read(Put(1)), Replace(1, 2)]),
        ["denied for an uncommitted entry"] = ("which its journal lacks", [Deny(1, 2)]),
        ["denied for itself"] = ("not newer", [Commit(Put(1)), Deny(1, 1)]),
        ["denied below a promise"] = ("denies a promise", [.. Promise(3, null), Commit(Put(3)), Deny(1, 3)]),
        ["promise before the commit"] = ("which its journal lacks", [Answer(3, null)]),
        ["promise below the entry"] = ("is not above", [Commit(Put(4)), .. Promise(3, Put(4))]),
        ["promise with an old entry"] = ("but has committed", [Commit(Put(1), Put(2)), .. Promise(3, Put(1))]),
        ["entry below a promise"] = ("below its open promise", [.. Promise(3, null), Commit(Put(2))]),
        ["open promise trimmed"] = ("trims its open promise", [.. Promise(3, null), Trim(Ballot(2), Put(1))]),
        ["acknowledged before the apply"] = ("before reads can see it", [Commit(Put(9)), Acknowledge(Put(9))]),
        ["read misses an acknowledgement"] = ("returns no row, but", [Commit(Put(1)), Acknowledge(Put(1)), Read(null)]),
        ["ballots fall"] = ("commits the promise", [.. Promise(3, null), Commit(Ballot(2))]),
        ["acknowledged lift not reported"] = ("does not report", [.. LiftOverwritten(), Answer(5, Put(4), 1)]),
        ["confirmed lift not reported"] = (
            "does not report", [Commit(Lift(1, 3), Put(4), Ballot(5)), Confirm(3), Answer(5, Put(4), 1)]),
        ["basis not reported"] = ("does not report", [Commit(Put(1), Ballot(5)), Answer(5, Put(1), 1)]),
        ["lift invented"] = ("reports the attempt", [Commit(Put(4), Ballot(5)), Answer(5, Put(4), 1, shownAs: [3])]),
    };

    private static readonly Dictionary<string, Step[]> Allowed = new()
    {
        ["state behind the journal"] = [Commit(Put(1), Put(2)), Read(null), Read(Put(1)), Confirm(2), Bound(3)],
        ["expiry"] = [Commit(Put(1), Put(1).Expire()), Read(Put(1)), Read(Put(1).Expire())],
        ["older entry after a purge"] = [Commit(Put(2), Purge(2), Put(1)), Read(Put(2)), Read(null), Read(Put(1))],
        ["plain write denied"] = [Commit(Put(1), Put(2)), Acknowledge(Put(1)), Deny(1, 2)],
        ["lift after a denial"] = [Commit(Put(2)), Deny(1, 2), Commit(Lift(1, 3)), WriteBack(Lift(1, 3))],
        ["repair after a purge"] = [Commit(Put(2)), Deny(1, 2), Commit(Purge(2), Put(1)), Repair(Put(1))],
        ["value left out of its commit"] = [Commit(Put(2)), Written(Put(1)), Acknowledge(Put(1))],
        ["tombstone of a collected key"] = [WriteBack(Put(1).Expire()), Commit(Put(2)), Deny(1, 2)],
        ["promise repeated and closed"] = [.. Promise(3, null), Commit(Ballot(3), Put(3), Purge(3), Put(1))],
        ["open promise kept"] = [.. Promise(3, null), Trim(Ballot(3)), Commit(Ballot(4)), Trim(Ballot(4))],
        ["closed promise trimmed"] = [.. Promise(3, null), Commit(Put(3)), Trim()],
        ["entry below an unanswered promise"] = [Commit(Ballot(3), Put(2))],
        ["promise closed before its answer"] = [Commit(Ballot(3), Put(3), Purge(3)), Answer(3, null), Commit(Put(1))],
        ["lift reported"] = [.. LiftOverwritten(), Answer(5, Put(4), 1, shownAs: [3])],
        ["intent reported"] = [Commit(Lift(1, 3), Ballot(5)), Answer(5, Lift(1, 3), 3, shownAs: [3])],
        ["intent left out of its commit"] =
            [Commit(Put(4), Ballot(5)), Written(Lift(1, 3)), Answer(5, Put(4), 3, shownAs: [3])],
        ["lift forgotten"] = [.. LiftOverwritten(), Answer(5, Put(4), 1, mayHaveForgotten: true)],
    };

    public static TheoryData<string> MistakeNames => new(Mistakes.Keys);

    public static TheoryData<string> AllowedNames => new(Allowed.Keys);

    [Theory, MemberData(nameof(MistakeNames))]
    public void A_mistake_draws_one_objection(string name) =>
        Assert.Contains(Mistakes[name].Says, Assert.Single(Objections(Mistakes[name].Steps)));

    [Theory, MemberData(nameof(AllowedNames))]
    public void What_the_design_allows_draws_none(string name) => Assert.Empty(Objections(Allowed[name]));

    [Theory, InlineData("entry below a promise"), InlineData("open promise trimmed")]
    public void A_node_whose_keys_may_move_may_drop_a_promise_once_its_ring_has_changed(string name)
    {
        Assert.Single(Objections(Mistakes[name].Steps, keepsPromises: false));
        Assert.Empty(Objections(Mistakes[name].Steps, keepsPromises: false, hasRing: false));
    }

    private static List<string> Objections(Step[] steps, bool keepsPromises = true, bool hasRing = true)
    {
        var objections = new List<string>();
        var ledger = new KeyLedger(first: null, objections.Add)
        {
            KeepsPromises = keepsPromises,
            HasRing = _ => hasRing,
            IsReadable = version => version < V(9),
        };
        Array.ForEach(steps, step => step(ledger));
        return objections;
    }

    private static Version V(int time) => time == 0 ? Version.None : Version.Of(time, 0, 0);

    private static Entry Put(int time) => Entry.Put(Key, V(time), "value"u8.ToArray());

    private static Entry Lift(int tag, int ballot) => Put(tag).Lift(V(ballot));

    private static Entry Purge(int time) => Entry.Purge(Key, V(time));

    private static Entry Ballot(int time) => Entry.Promise(Key, V(time));

    private static Step Commit(params Entry[] entries) => ledger => Array.ForEach(entries, ledger.OnCommitted);

    private static Step Written(Entry entry) => ledger => ledger.OnWritten(entry);

    private static Step Trim(params Entry[] kept) => ledger => ledger.OnTrimmed(kept);

    private static Step Reply(ReplicaRequest request, ReplicaReply reply) => ledger => ledger.OnAnswer(request, reply);

    private static Step Read(Entry? entry) => Reply(new ReadReplica(Key), new Held(entry));

    private static Step Confirm(int time) => Reply(new ReadReplica(Key) { Known = V(time) }, new Confirmed(V(time)));

    private static Step Remember(int time) => ledger => ledger.CheckMemory(version => version == V(time));

    private static Step Bound(int time) => Reply(new ReadReplica(Key) { IsOfVersion = true }, new Confirmed(V(time)));

    private static Step Acknowledge(Entry entry) => Reply(new WriteReplica(entry), new Journaled(entry.Version));

    private static Step WriteBack(Entry entry) =>
        Reply(new WriteReplica(entry, IsWriteBack: true) { Ring = 1 }, new Journaled(entry.Version));

    private static Step Repair(Entry entry) => Reply(new RepairReplica(entry, V(0)), new Journaled(entry.Version));

    private static Step Replace(int former, int time) =>
        Reply(new ReplaceReplica(Put(time), V(former)), new Journaled(V(time)));

    private static Step Deny(int time, int newer) =>
        Reply(new WriteReplica(Put(time)), new Superseded(V(newer), MayHaveBeenShown: false));

    private static Step Answer(
        int ballot, Entry? entry, int attempt = 0, int[]? shownAs = null, bool mayHaveForgotten = false) => Reply(
        new PrepareReplica(Key, V(ballot), V(attempt)),
        new Promised(entry, [.. (shownAs ?? []).Select(V)], mayHaveForgotten));

    private static Step[] Promise(int ballot, Entry? entry) => [Commit(Ballot(ballot)), Answer(ballot, entry)];

    private static Step[] LiftOverwritten() => [Commit(Lift(1, 3), Put(4), Ballot(5)), WriteBack(Lift(1, 3))];
}
