using KvNode.Requests;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>Runs each of the node's transactions when the <see cref="KeyLatches"/> lets it. Thread-safe.</summary>
internal sealed class TransactionRunner(TransactionContext transactions)
{
    private readonly Lock _lock = new();
    private readonly KeyLatches _latches = new();

    public void Start(TransactionRequest request, IActorRef replyTo)
    {
        var turn = new TaskCompletionSource();
        var until = transactions.Node.System.Scheduler.MonotonicClock + request.Timeout;
        KeyLatches.Ticket ticket;
        bool isReady;
        lock (_lock)
        {
            ticket = _latches.Enter(request, turn.SetResult);
            isReady = ticket.IsReady;
        }

        transactions.Run(request, async host =>
        {
            try
            {
                // Queue for at most half of the timeout. In a backlog, every transaction would otherwise get its turn
                // with too little time left.
                if (isReady || await Task.WhenAny(turn.Task, host.PauseAsync(request.Timeout / 2)) == turn.Task)
                    await new Transaction(request with { Timeout = until - host.Now }, host).RunAsync(Answer);
                else
                    Answer(QueuedTooLong(request, host));
            }
            finally
            {
                Leave(ticket);
            }
        });

        void Answer(ClientReply reply)
        {
            // A commit has settled its intents by now. After any other reply, rivals must wait for the cleanup.
            if (reply is Committed)
                Leave(ticket);
            transactions.Metrics.Count(reply);
            replyTo.Tell(reply, ActorRefs.NoSender);
        }
    }

    private static NotEnoughReplicas QueuedTooLong(TransactionRequest request, IProcedureHost host) => new(
        host.Quorum.Ack, 0, host.Quorum.From, OutcomeUnknown: false,
        $"{Deadline.Explain(request.Timeout / 2)}, half of the timeout: queued behind other transactions of its keys");

    private void Leave(KeyLatches.Ticket ticket)
    {
        List<Action> starts;
        lock (_lock)
            starts = _latches.Leave(ticket);
        starts.ForEach(static start => start());
    }
}
