using System.Diagnostics.Metrics;
using KvNode.Ballots;
using KvNode.Transactions.Forwarding;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>Counts this node's transactions, and what it does about those of others. Thread-safe.</summary>
internal sealed class TransactionMetrics
{
    private readonly OutcomeCounts _outcomes = new();
    private readonly long[] _events = new long[Enum.GetValues<TransactionEvent>().Length];
    private long _groups;
    private long _members;

    public TransactionMetrics(Meter meter, SlotQueue slots)
    {
        meter.CreateObservableCounter(
            "kv.transactions", _outcomes.Measure, "{transaction}", "Transactions of this node's clients, by outcome.");
        meter.CreateObservableCounter(
            "kv.transaction.forwards", Forwards.Measure, "{transaction}",
            "Transactions sent to the node where their rivals meet, by outcome.");
        Add("kv.transaction.retries", TransactionEvent.Retry, "Attempts repeated after a conflict.");
        Add("kv.transaction.aborts", TransactionEvent.Abort, "Attempts aborted by a request that they held up.");
        Add("kv.transaction.recoveries", TransactionEvent.Recovery, "Commits finished for a lost or slow coordinator.");
        Add("kv.transaction.vetoes", TransactionEvent.Veto, "Attempts that ended all open views during an outage.");
        meter.CreateObservableCounter(
            "kv.transaction.groups", () => Volatile.Read(ref _groups), "{group}",
            "Groups of transactions that this node started.");
        meter.CreateObservableCounter(
            "kv.transaction.group.members", () => Volatile.Read(ref _members), "{transaction}",
            "Transactions in those groups.");
        meter.CreateObservableGauge(
            "kv.transaction.slots.busy", () => slots.Busy, "{slot}", "Slots in use, of this node's 64.");

        void Add(string name, TransactionEvent counted, string description) => meter.CreateObservableCounter(
            name, () => Volatile.Read(ref _events[(int)counted]), "{transaction}", description);
    }

    public ForwardCounts Forwards { get; } = new();

    public void CountGroup(int members)
    {
        Interlocked.Increment(ref _groups);
        Interlocked.Add(ref _members, members);
    }

    /// <summary>Only the <see cref="Forwarder"/> calls it: the runner also answers other nodes' transactions.</summary>
    public void CountAnswer(ClientReply reply) => _outcomes.Count(reply);

    public void Count(TransactionEvent happened) => Interlocked.Increment(ref _events[(int)happened]);
}
