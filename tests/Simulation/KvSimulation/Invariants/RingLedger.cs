using System.Text;
using KvMessages.Repair;
using KvMessages.Replica;
using KvNode.Transactions.Rules;

namespace KvSimulation.Invariants;

/// <summary>
/// What all replicas of a run have committed and answered, when, and to whom. The checkers of evidence compare it with
/// what the coordinators have decided. Unlike a <see cref="KeyLedger"/>, it outlasts every loss of data.
/// </summary>
internal sealed class RingLedger(Func<long> ticks)
{
    private readonly Dictionary<(Key, ulong Digest), HashSet<Carrier>> _carriers = [];
    private long _order;

    public RingsInUse Rings { get; } = new(ticks);

    public AttemptLedger Attempts { get; } = new();

    public PageLedger Pages { get; } = new();

    public SlotLedger Slots { get; } = new();

    public Timelines<Key, Sighting> Committed { get; } = new(sighting => sighting.Source);

    /// <summary>What replicas have returned, confirmed, or acknowledged as a write-back.</summary>
    public Timelines<Key, Sighting> Shown { get; } = new(sighting => sighting.Source);

    /// <summary>The other writes that they have acknowledged, or refused as overwritten.</summary>
    public Timelines<Key, Sighting> Taken { get; } = new(sighting => sighting.Source);

    /// <summary>All answers about a key but failures.</summary>
    public Timelines<Key, Source> Answers { get; } = new(source => source);

    /// <summary>Each time that a journal has got a transaction's commit, by the keys that the commit writes.</summary>
    public Timelines<Key, CommittedWrite> Commits { get; } = new(write => write.Source);

    /// <summary>Stands for a value in the ledgers, which could not keep those of a long run.</summary>
    public static ulong DigestOf(string value) => TraceDigest.Of(Encoding.ASCII.GetBytes(value));

    public void OnCommitted(string node, Entry entry)
    {
        if (entry.IsPromise || entry.IsPurge)
            return;
        var source = Now(node);
        Committed.Add(entry.Key, Sighting.Of(source, entry));
        var commit = HiddenKeys.IsSlot(entry.Key) ? Commit.In(entry) : null;
        Slots.OnCommitted(source, entry, commit);
        var carrier = new Carrier(entry.Key, entry.Version, commit?.Id);
        foreach (var written in commit?.Entries.Values ?? [entry])
        {
            if (commit is not null)
                Commits.Add(written.Key, new CommittedWrite(source, carrier, written.Tag));
            if (written.IsAbsence)
                continue;
            var value = (written.Key, TraceDigest.Of(written.Value.Span));
            if (!_carriers.TryGetValue(value, out var carriers))
                _carriers[value] = carriers = [];
            carriers.Add(carrier);
        }
    }

    /// <param name="placement">Null if the node's disk has no ring.</param>
    /// <param name="asker">See <see cref="Source.Asker"/>.</param>
    public void OnAnswer(string node, Placement? placement, string? asker, ReplicaRequest request, ReplicaReply reply)
    {
        var source = Now(node) with { Placement = placement, Asker = placement is null ? null : asker };
        if (request is ScanPage scan)
        {
            if (reply is ScannedPage page)
                Pages.OnSent(new SentPage(source, scan, page));
            return;
        }

        Attempts.OnAnswer(source, request, reply);
        if (reply is not ReplicaFailed)
            Answers.Add(request.Key, source);
        if (ShownBy(source, request, reply) is { } shown)
            Shown.Add(request.Key, shown);
        else if (TakenBy(request, reply) is { } taken)
            Taken.Add(request.Key, Sighting.Of(source, taken));
    }

    /// <summary>The entries in which any journal has had this value of the key.</summary>
    public IReadOnlyCollection<Carrier> CarriersOf(Key key, string value) =>
        _carriers.GetValueOrDefault((key, DigestOf(value))) ?? [];

    private static Sighting? ShownBy(Source source, ReplicaRequest asked, ReplicaReply reply) => (asked, reply) switch
    {
        (ReadReplica { IsOfVersion: false }, Held held) => Sighting.Of(source, held.Entry),
        (ReadReplica { IsOfVersion: false }, Confirmed confirmed) => new Sighting(source, confirmed.Version),
        (PrepareReplica, Promised promised) => Sighting.Of(source, promised.Entry),
        (WriteReplica { IsWriteBack: true } write, Journaled) => Sighting.Of(source, write.Entry),
        (RepairReplica repair, Journaled) => Sighting.Of(source, repair.Entry),
        _ => null,
    };

    private static Entry? TakenBy(ReplicaRequest request, ReplicaReply reply) => (request, reply) switch
    {
        (WriteReplica { IsWriteBack: false } write, Journaled or Superseded { IsOverwritten: true }) => write.Entry,
        (ReplaceReplica replace, Journaled) => replace.Entry,
        _ => null,
    };

    private Source Now(string node) => new(ticks(), ++_order, node);
}

/// <summary>What a transaction's commit writes to one key.</summary>
/// <param name="Slot">The slot's entry that holds the commit.</param>
internal readonly record struct CommittedWrite(Source Source, Carrier Slot, Version Tag);
