using KvMessages.Replica;
using KvNode.Ring;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>Tells a ledger what the nodes of a ring with three copies do. Nodes are known by their numbers.</summary>
internal sealed class RecordedRing
{
    public RecordedRing()
    {
        Ledger = new RingLedger(() => Now);
        Ledger.Rings.OnAnswer(State.ToString());
    }

    public RingLedger Ledger { get; }

    public Quorums Quorums { get; } = new(configured: null);

    public Majorities Majorities => new(Ledger, Quorums);

    /// <summary>In ticks.</summary>
    public long Now { get; set; } = 1;

    /// <summary>What the answering node has on its disk.</summary>
    public RingState State { get; set; } = Of(nodes: 3);

    /// <summary>The coordinator's node.</summary>
    public int Asker { get; set; }

    public static RingState Of(int nodes) => RingState.Of(Enumerable.Range(0, nodes).Select(RunOptions.AddressOf))
        .With(new RingHeader(RingHeader.Supported, Identity: 1, RingCopies.Of(3)));

    public void Commit(Entry entry, int node) => Ledger.OnCommitted(RunOptions.AddressOf(node), entry);

    public void Answer(int node, ReplicaRequest request, ReplicaReply reply) => Ledger.OnAnswer(
        RunOptions.AddressOf(node), Ledger.Rings.OnAnswer(State.ToString()), RunOptions.AddressOf(Asker),
        request with { Ring = State.Version }, reply);

    public void Show(Entry entry, params int[] nodes)
    {
        foreach (var node in nodes)
            Answer(node, new ReadReplica(entry.Key), new Held(entry));
    }

    public void Promise(Entry held, Version ballot, params int[] nodes)
    {
        foreach (var node in nodes)
            Answer(node, new PrepareReplica(held.Key, ballot, Version.None), new Promised(held, [], false));
    }

    public void Lift(Entry entry, params int[] nodes)
    {
        foreach (var node in nodes)
        {
            Commit(entry, node);
            Answer(node, new WriteReplica(entry, IsWriteBack: true) { MustHold = true }, new Journaled(entry.Version));
        }
    }

    public void Write(Entry entry, params int[] nodes)
    {
        foreach (var node in nodes)
        {
            Commit(entry, node);
            Answer(node, new WriteReplica(entry), new Journaled(entry.Version));
        }
    }
}
