using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Transactions.TransactionEvents))]

namespace KvNode.Transactions;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class TransactionEvents
{
    [LogEvent(2951)]
    public const string CommitStays =
        "cannot finish committed transactions for their coordinators, and keeps trying: {reason}. Nothing is lost; "
        + "start the nodes that are down";

    [LogEvent(2952)]
    public const string RemainsStay =
        "cannot remove what ended transactions and snapshots have left on this node, and tries again with the next "
        + "sweep: {reason}";
}
