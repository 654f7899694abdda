using System.Runtime.CompilerServices;

namespace KvHttp.Load;

/// <summary>
/// A node's windows, and which request enters which. Reads have their own, so that they go on while the disks stall.
/// </summary>
internal sealed class FairWindows
{
    public const string Overloaded =
        "the node is overloaded and cannot answer more requests in time; retry after a pause, or send fewer at once";

    /// <summary>A crowd on one key is that key's trouble, and no overload of the node.</summary>
    private readonly WindowGroup _busyKeys;

    /// <summary>Transactions of many keys often share one by chance, and are no crowd for that.</summary>
    private readonly BusyKeys _transactions = new(charged: 4);

    /// <param name="onRefused">See <see cref="FairWindow"/>.</param>
    public FairWindows(
        HttpSettings settings, LiveRing ring, Action<string, long> onRefused, CancellationToken stopping)
    {
        Queue = new FairQueue(settings, stopping);
        Reads = new(settings, ring, WindowLimits.OfReads(settings), Queue, onRefused);
        Writes = new(settings, ring, WindowLimits.OfWrites(settings, ring), Queue, onRefused);
        Views = new(settings, ring, WindowLimits.Fixed(int.MaxValue), Queue, onRefused);
        _busyKeys = new(
            settings, ring, WindowLimits.Fixed(Math.Max(1, settings.MaxInFlight / 2)), Queue, (_, _) => { });
    }

    public FairQueue Queue { get; }

    public WindowGroup Reads { get; }

    public WindowGroup Writes { get; }

    public WindowGroup Views { get; }

    public BusyKeys Ballots { get; } = new(charged: 1);

    /// <summary>Runs a request for one key, or a transaction, when its turn has come.</summary>
    /// <param name="ask">Gets the request with the time that it has left.</param>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<ClientReply> RunAsync(
        ClientRequest request, Requester from, Func<ClientRequest, ValueTask<ClientReply>> ask)
    {
        // A value's size is not known in advance, so a read costs as much as its client's last ones.
        var reader = request is GetEntity ? Reads.Main.FlowOf(from.Client, Work.OfRead(0)) : null;
        var (windows, work, rivals, contested) =
            reader is null ? Classify(request) : (Reads, Work.OfRead(reader.ReadSize), Ballots, []);
        var waiter = windows == _busyKeys ? from.InCrowd() : from;
        using var turn = await windows.EnterAsync(waiter, work with { Target = Target.Of(request) }, request.Timeout);
        if (turn.Refusal is { } refusal)
            return refusal;
        if (turn.Waited > TimeSpan.Zero)
            request = request with { Timeout = turn.LeftOf(request.Timeout) };
        var hasRival = false;
        foreach (var key in contested)
            hasRival |= rivals.Enter(key, isCharged: windows != _busyKeys);
        try
        {
            var reply = await ask(request);
            // The wait for a rival is no sign of load.
            if (!hasRival)
                turn.Report(reply);
            if (reply is Found or NotFound)
                reader?.LearnReadSize((reply as Found)?.Entry.Value.Length ?? 0);
            return reply;
        }
        finally
        {
            foreach (var key in contested)
                rivals.Leave(key, isCharged: windows != _busyKeys);
        }
    }

    private (WindowGroup Windows, Work Work, BusyKeys Rivals, Key[] Contested) Classify(ClientRequest request)
    {
        if (request is not TransactionRequest { Operations: var operations } transaction)
        {
            var work = Work.OfWrite((request as PutEntity)?.Value.Length ?? 0, request.NeedsBallot);
            if (!work.HasBallots)
                return (Writes, work, Ballots, []);
            return (!work.IsLarge && Ballots.IsBusy(request.Key) ? _busyKeys : Writes, work, Ballots, [request.Key]);
        }

        var isInCrowd = operations.Sum(one => one.Value.Length) <= MemoryBudget.SmallValue
            && operations.Any(one => _transactions.IsBusy(one.Key));
        Key[] written = [.. operations.Where(one => one.Writes).Select(one => one.Key)];
        var windows = isInCrowd ? _busyKeys : transaction.Writes ? Writes : Reads;
        return (windows, Work.Of(transaction), _transactions, written);
    }
}
