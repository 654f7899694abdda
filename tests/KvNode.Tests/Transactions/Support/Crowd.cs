using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>Transactions that share a <see cref="GroupQueue"/>. All their groups run in one procedure.</summary>
internal sealed class Crowd(RegisterNode node)
{
    private readonly GroupQueue _queue = new(NodeLimits.Default);
    private Action<ClientReply>? _answerFirst;

    /// <summary>In the order of arrival; null until a transaction is answered.</summary>
    public List<ClientReply?> Replies { get; } = [];

    public string Answers => string.Join(" | ", Replies.Select(reply => reply is null ? "waits" : Texts.Of(reply)));

    /// <summary>The number of transactions of each group so far.</summary>
    public List<int> Sizes { get; } = [];

    /// <summary>How many groups had a pivot.</summary>
    public int Pivots { get; private set; }

    /// <summary>One that arrives after the start is looked at when a group leaves.</summary>
    public Crowd With(TransactionRequest request)
    {
        var index = Replies.Count;
        Replies.Add(null);
        _queue.Add(new QueuedTransaction(request, NodeLimits.Default, node.Ring.Now, reply =>
        {
            Assert.Null(Replies[index]);
            Replies[index] = reply;
            if (index == 0)
                _answerFirst!(reply);
        }));
        return this;
    }

    /// <returns>A procedure whose reply is that of the first transaction.</returns>
    public Procedure Start() => new(node, RunAsync);

    /// <returns>The <see cref="Answers"/>, once nothing is left to do.</returns>
    public string Finish()
    {
        Start().Finish();
        return Answers;
    }

    private async Task RunAsync(IProcedureHost host, Action<ClientReply> answerFirst)
    {
        _answerFirst = answerFirst;
        var groups = new Queue<Task>();
        StartGroups();
        while (groups.TryDequeue(out var group))
            await group;

        void StartGroups()
        {
            while (_queue.Next(host.Now) is { } next)
            {
                Sizes.Add(next.Transactions.Count);
                Pivots += next.Transactions.Exists(transaction => transaction.Pivot is not null) ? 1 : 0;
                groups.Enqueue(next.RunAsync(host, () =>
                {
                    _queue.Leave(next);
                    StartGroups();
                }));
            }
        }
    }
}
