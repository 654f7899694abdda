using System.Text;
using KvHistory;
using KvMessages.Repair;
using KvMessages.Replica;
using KvNode.Transactions.Rules;

namespace KvSimulation.Invariants;

/// <summary>
/// What all replicas of a run have committed and shown, and when. The <see cref="QuorumChecker"/> compares it with the
/// clients' answers. Unlike a <see cref="KeyLedger"/>, it outlasts every loss of data.
/// </summary>
internal sealed class RingLedger(Func<long> ticks)
{
    private readonly Dictionary<Key, List<Sighting>> _committed = [];
    private readonly Dictionary<Key, List<Sighting>> _shown = [];
    private readonly Dictionary<Key, List<Sighting>> _answers = [];
    private readonly Dictionary<(Key, ulong Digest), HashSet<Carrier>> _carriers = [];

    public RingsInUse Rings { get; } = new(ticks);

    public void OnCommitted(string node, Entry entry)
    {
        if (entry.IsPromise || entry.IsPurge)
            return;
        Add(_committed, entry.Key, Sighting.Of(ticks(), node, entry));
        var commit = HiddenKeys.IsSlot(entry.Key) ? Commit.In(entry) : null;
        foreach (var written in (commit?.Entries.Values ?? [entry]).Where(written => !written.IsAbsence))
        {
            var value = (written.Key, TraceDigest.Of(written.Value.Span));
            if (!_carriers.TryGetValue(value, out var carriers))
                _carriers[value] = carriers = [];
            carriers.Add(new Carrier(entry.Key, entry.Version, commit?.Id));
        }
    }

    /// <param name="ring">The text of the ring on the node's disk; null if it has none.</param>
    public void OnAnswer(string node, string? ring, ReplicaRequest request, ReplicaReply reply)
    {
        var now = ticks();
        if (ring is not null)
            Rings.OnAnswer(ring);
        Sighting? shown = (request, reply) switch
        {
            (ReadReplica { IsOfVersion: false }, Held held) => Sighting.Of(now, node, held.Entry),
            (ReadReplica { IsOfVersion: false }, Confirmed confirmed) => new Sighting(now, node, confirmed.Version),
            (PrepareReplica, Promised promised) => Sighting.Of(now, node, promised.Entry),
            (WriteReplica { IsWriteBack: true } write, Journaled) => Sighting.Of(now, node, write.Entry),
            (RepairReplica repair, Journaled) => Sighting.Of(now, node, repair.Entry),
            _ => null,
        };
        if (reply is not ReplicaFailed)
            Add(_answers, request.Key, new Sighting(now, node, Version.None) { Ring = ring });
        if (shown is { } sighting)
            Add(_shown, request.Key, sighting);
    }

    /// <summary>The entries in which any journal has had this value of the key.</summary>
    public IReadOnlyCollection<Carrier> CarriersOf(Key key, string value) =>
        _carriers.GetValueOrDefault((key, TraceDigest.Of(Encoding.ASCII.GetBytes(value)))) ?? [];

    public IEnumerable<Sighting> CommittedUntil(Key key, long end) =>
        (_committed.GetValueOrDefault(key) ?? []).TakeWhile(sighting => sighting.At <= end);

    /// <summary>What the replicas have shown of the key while the operation ran, by version.</summary>
    public ILookup<Version, Sighting> ShownDuring(Key key, Operation operation) =>
        During(operation, _shown.GetValueOrDefault(key) ?? []).ToLookup(one => one.Version);

    /// <summary>The replicas' answers about the key while the operation ran, but for failures.</summary>
    public IEnumerable<Sighting> AnswersDuring(Key key, Operation operation) =>
        During(operation, _answers.GetValueOrDefault(key) ?? []);

    private static IEnumerable<Sighting> During(Operation operation, List<Sighting> sightings)
    {
        // No two sightings compare as equal, so the search gives the place of the first one from the start on.
        var first = ~sightings.BinarySearch(
            default, Comparer<Sighting>.Create((one, _) => one.At < operation.Start ? -1 : 1));
        return sightings.Skip(first).TakeWhile(one => one.At <= operation.End);
    }

    private static void Add(Dictionary<Key, List<Sighting>> byKey, Key key, Sighting sighting)
    {
        if (!byKey.TryGetValue(key, out var sightings))
            byKey[key] = sightings = [];
        sightings.Add(sighting);
    }
}

/// <summary>A version on one node. A confirmation tells nothing more about it.</summary>
/// <param name="At">In ticks.</param>
/// <param name="Node">Its address.</param>
/// <param name="Version"><see cref="Version.None"/> = the key has no row.</param>
internal readonly record struct Sighting(long At, string Node, Version Version)
{
    /// <summary>The text of the node's ring; null if it is not known.</summary>
    public string? Ring { get; init; }

    public Version Tag { get; private init; }

    public Intent? Intent { get; private init; }

    /// <summary>Whether a read may answer "not found" for it: it is no value, may expire, or may be deleted.</summary>
    public bool MayBeAbsent { get; private init; }

    public static Sighting Of(long at, string node, Entry? entry) => new(at, node, entry?.Version ?? Version.None)
    {
        Tag = entry?.Tag ?? Version.None,
        Intent = entry?.Intent,
        MayBeAbsent = entry is not { IsTombstone: false, ExpiresAt: null, Intent: null },
    };
}

/// <summary>An entry that holds a client's value: under the value's own key, or as a commit in a slot.</summary>
/// <param name="Transaction">The commit's id; null for the value's own entry.</param>
internal readonly record struct Carrier(Key Key, Version Version, Version? Transaction);
