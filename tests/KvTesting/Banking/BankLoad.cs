using KvTesting.Load;

namespace KvTesting.Banking;

/// <summary>Clients that transfer between random accounts of an open bank, and others that audit it.</summary>
public sealed class BankLoad : IAsyncDisposable
{
    private static readonly TimeSpan Limit = 2 * Eventually.Patience;

    private readonly Bank _bank;
    private readonly IReadOnlyList<KvClient> _nodes;
    private readonly int[] _transfersByNode;
    private readonly Pace _pace;
    private readonly Task[] _clients;
    private int _audits;
    private volatile bool _isStopping;

    /// <param name="nodes">The clients are spread over them. Those of a node that is down wait for it.</param>
    public BankLoad(Bank bank, IReadOnlyList<KvClient> nodes, int clients, int auditors = 0)
    {
        (_bank, _nodes, _transfersByNode) = (bank, nodes, new int[nodes.Count]);
        _pace = new Pace(clients + auditors);
        _clients =
        [
            .. Enumerable.Range(0, clients).Select(client => Task.Run(() => RunClient(client))),
            .. Enumerable.Range(0, auditors).Select(auditor => Task.Run(() => RunAuditor(auditor))),
        ];
    }

    public Ledger Ledger { get; } = new();

    /// <summary>Returns when so many further transfers are acknowledged, and so many audits have added up.</summary>
    public Task WaitForProgress(int transfers, int audits = 0) => Task.WhenAll(
        WaitFor(transfers, "transfers", () => _transfersByNode.Sum()), WaitFor(audits, "audits", () => _audits));

    /// <param name="node">Its index.</param>
    public Task WaitForTransferThrough(int node) =>
        WaitFor(1, $"transfer through the node with index {node}", () => _transfersByNode[node]);

    /// <summary>Stops the clients, and checks their answers and the balances against the receipts.</summary>
    public async Task StopAndCheck()
    {
        await DisposeAsync();
        Assert.Empty(Ledger.Objections(await _bank.Reconcile(_nodes[0])));
    }

    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        await Task.WhenAll(_clients);
    }

    public override string ToString() => $"{_audits} audits; transfers {Ledger}";

    /// <summary>Each step has the whole limit, so that only a standstill fails, and no slow machine.</summary>
    private async Task WaitFor(int more, string what, Func<int> count)
    {
        foreach (var target in Enumerable.Range(count() + 1, more))
        {
            await _pace.HurryDuring(Eventually.Holds(
                () => Task.FromResult(this), _ => count() >= target || _clients.Any(client => client.IsFaulted),
                $"{more} more {what}", Limit));
        }

        await Task.WhenAll(_clients.Where(client => client.IsFaulted));
    }

    private Task RunClient(int client)
    {
        var (node, chance, serial) = (client % _nodes.Count, new Random(client), 0);
        return Repeat(async () =>
        {
            var transfer = Transfer.Draw($"{client}.{++serial}", _bank.Accounts, chance);
            if (await _bank.Send(_nodes[node], transfer) is not { } answer)
                return false;
            Ledger.Add(transfer, answer);
            if (answer.IsSuccess)
                Interlocked.Increment(ref _transfersByNode[node]);
            return !answer.IsUnserved;
        });
    }

    private Task RunAuditor(int auditor) => Repeat(async () =>
    {
        if (await _bank.Audit(_nodes[auditor % _nodes.Count]) is null)
            return false;
        Interlocked.Increment(ref _audits);
        return true;
    });

    /// <param name="attempt">Says whether it was served. If not, a pause follows.</param>
    private async Task Repeat(Func<Task<bool>> attempt)
    {
        while (!_isStopping)
        {
            // The waits for progress have the deadline: a node may be down for any time.
            await Eventually.Holds(
                attempt, isServed => isServed || _isStopping, "an answer", TimeSpan.MaxValue, everyMs: 100);
            await _pace.Pause();
        }
    }
}
