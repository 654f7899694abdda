using static KvTesting.Load.Clock;

namespace KvNode.MultiNode.Namespaces;

/// <summary>A light load: each node has a client, which writes a key of its own and reads those of all.</summary>
internal sealed class PacedLoad : IAsyncDisposable
{
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(50);

    private readonly KvHistory.History _history = new();
    private readonly IReadOnlyList<NamespaceNode> _nodes;
    private readonly Task _clients;
    private volatile bool _isStopped;

    public PacedLoad(IReadOnlyList<NamespaceNode> nodes)
    {
        _nodes = nodes;
        _clients = Task.WhenAll(nodes.Select((_, node) => Task.Run(() => Work(node))));
    }

    public IReadOnlyList<Operation> Operations => _history.Operations;

    /// <summary>Lets the clients work for this long.</summary>
    public async Task RunFor(TimeSpan time)
    {
        var until = Now + time.Ticks;
        using var pace = new PeriodicTimer(Pace);
        while (Now < until && !_clients.IsCompleted)
            await pace.WaitForNextTickAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _isStopped = true;
        await _clients;
    }

    private async Task Work(int node)
    {
        var chance = new Random(node);
        using var pace = new PeriodicTimer(Pace);
        for (var sequence = 0; !_isStopped && await pace.WaitForNextTickAsync(); sequence++)
        {
            await (chance.Next(10) switch
            {
                < 4 => Send(node, OperationKind.Put, $"key{node}", $"{node}-{sequence}"),
                < 5 => Send(node, OperationKind.Delete, $"key{node}", null),
                _ => Send(node, OperationKind.Get, $"key{chance.Next(_nodes.Count)}", null),
            });
        }
    }

    private async Task Send(int node, OperationKind kind, string key, string? value)
    {
        var client = _nodes[node].Client;
        var start = Now;
        var isRead = kind == OperationKind.Get;
        var answer = await (isRead ? client.Get(key) : value is null ? client.Delete(key) : client.Put(key, value));
        _history.Add(new Operation
        {
            Client = node,
            Node = node,
            Kind = kind,
            Key = key,
            Value = isRead && answer.IsSuccess ? answer.Body : value,
            Ack = _nodes.Count / 2 + 1,
            From = _nodes.Count,
            Outcome = isRead ? answer.ReadOutcome : answer.WriteOutcome,
            Start = start,
            End = Now,
            Version = answer.Version,
            Status = (int?)answer.Status,
        });
    }
}
