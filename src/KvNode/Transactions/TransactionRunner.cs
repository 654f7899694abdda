using Akka.Actor;
using KvMessages.Client;
using KvNode.Requests;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>Runs each of the node's transactions when the <see cref="KeyLatches"/> lets it. Thread-safe.</summary>
internal sealed class TransactionRunner(TransactionContext node)
{
    private readonly Lock _lock = new();
    private readonly KeyLatches _queue = new();

    public void Start(TransactionRequest request, IActorRef replyTo)
    {
        var turn = new TaskCompletionSource();
        var until = node.Context.System.Scheduler.MonotonicClock + request.Timeout;
        KeyLatches.Rival rival;
        bool isReady;
        lock (_lock)
        {
            rival = _queue.Enter(request, turn.SetResult);
            isReady = rival.IsReady;
        }

        node.Run(request, async host =>
        {
            try
            {
                // In a backlog, the first in line would otherwise never have enough time left.
                if (isReady || await Task.WhenAny(turn.Task, host.PauseAsync(request.Timeout / 2)) == turn.Task)
                    await new Transaction(request with { Timeout = until - host.Now }, host).RunAsync(Answer);
                else
                    Answer(Crowded(request, host));
            }
            finally
            {
                Leave(rival);
            }
        });

        void Answer(ClientReply reply)
        {
            // After any other reply, intents may still have to be removed.
            if (reply is Committed)
                Leave(rival);
            node.Metrics.Count(reply);
            replyTo.Tell(reply, ActorRefs.NoSender);
        }
    }

    private static NotEnoughReplicas Crowded(TransactionRequest request, IProcedureHost host) => new(
        host.Quorum.Ack, 0, host.Quorum.From, OutcomeUnknown: false,
        $"{Deadline.Explain(request.Timeout / 2)}, half of the timeout: queued behind other transactions of its keys");

    private void Leave(KeyLatches.Rival rival)
    {
        List<Action> starts;
        lock (_lock)
            starts = _queue.Leave(rival);
        starts.ForEach(static start => start());
    }
}
