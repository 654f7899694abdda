using System.Runtime.CompilerServices;

namespace KvHttp.Load;

/// <summary>
/// A node's windows, and which request enters which. Reads have their own, so that they go on while the disks stall.
/// </summary>
/// <param name="onRefused">See <see cref="FairWindow"/>.</param>
internal sealed class FairWindows(HttpSettings settings, Action<string, long> onRefused, CancellationToken stopping)
{
    public const string Overloaded =
        "the node is overloaded and cannot answer more requests in time; retry after a pause, or send fewer at once";

    /// <summary>A crowd on one key is that key's trouble, and no overload of the node.</summary>
    private readonly FairWindow _busyKeys =
        new(WindowLimits.OfBusyKeys(settings), settings.TimeProvider, static (_, _) => { });

    /// <summary>Transactions of many keys often share one by chance, and are no crowd for that.</summary>
    private readonly BusyKeys _transactions = new(charged: 4);

    public WindowGroup Reads { get; } = new(settings, isWrite: false, onRefused);

    public WindowGroup Writes { get; } = new(settings, isWrite: true, onRefused);

    public BusyKeys Ballots { get; } = new(charged: 1);

    public int Waiting => Reads.Waiting + Writes.Waiting + _busyKeys.Waiting;

    /// <summary>The answer to a request whose turn was refused.</summary>
    public Unavailable Refusal =>
        new(stopping.IsCancellationRequested ? Admission.Stopping : Overloaded, settings.RetryAfter);

    public ValueTask<Turn> EnterAsync(FairWindow window, in Requester from, in Work work, TimeSpan timeout) =>
        window.EnterAsync(window.FlowOf(from.Client, work), work, timeout, from.Gone, stopping);

    /// <summary>Runs a request for one key, or a transaction, when its turn has come.</summary>
    /// <param name="ask">Gets the request with the time that it has left.</param>
    public ValueTask<ClientReply> RunAsync(
        ClientRequest request, Requester from, Func<ClientRequest, ValueTask<ClientReply>> ask) => request switch
        {
            TransactionRequest transaction => TransactAsync(transaction, from, ask),
            { NeedsBallot: true } => HoldBallotAsync(request, from, ask),
            _ => RunPlainAsync(request, from, ask),
        };

    private static int SizeOf(ClientRequest request) => (request as PutEntity)?.Value.Length ?? 0;

    private static ClientRequest After(in Turn turn, ClientRequest request) =>
        turn.Waited == TimeSpan.Zero ? request : request with { Timeout = turn.LeftOf(request.Timeout) };

    /// <summary>A value's size is not known in advance, so a read costs as much as its client's last ones.</summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<ClientReply> RunPlainAsync(
        ClientRequest request, Requester from, Func<ClientRequest, ValueTask<ClientReply>> ask)
    {
        var reader = request is GetEntity ? Reads.Main.FlowOf(from.Client, Work.OfRead(0)) : null;
        var work = reader is null ? Work.OfWrite(SizeOf(request), needsBallot: false) : Work.OfRead(reader.ReadSize);
        work = work with { Target = Target.Of(request) };
        var window = (reader is null ? Writes : Reads).WindowOf(work);
        var flow = window == Reads.Main ? reader! : window.FlowOf(from.Client, work);
        using var turn = await window.EnterAsync(flow, work, request.Timeout, from.Gone, stopping);
        if (turn.IsRefused)
            return Refusal;
        var reply = await ask(After(turn, request));
        turn.Report(reply);
        if (reply is Found or NotFound)
            reader?.LearnReadSize((reply as Found)?.Entry.Value.Length ?? 0);
        return reply;
    }

    private ValueTask<ClientReply> HoldBallotAsync(
        ClientRequest request, Requester from, Func<ClientRequest, ValueTask<ClientReply>> ask)
    {
        var work = Work.OfWrite(SizeOf(request), needsBallot: true) with { Target = Target.Of(request) };
        var window = !work.IsLarge && Ballots.IsBusy(request.Key) ? _busyKeys : Writes.WindowOf(work);
        return CompeteAsync(request, from, new Contest(window, work, Ballots, [request.Key]), ask);
    }

    private ValueTask<ClientReply> TransactAsync(
        TransactionRequest request, Requester from, Func<ClientRequest, ValueTask<ClientReply>> ask)
    {
        var operations = request.Operations;
        var isInCrowd = operations.Sum(one => one.Value.Length) <= MemoryBudget.SmallValue
            && operations.Any(one => _transactions.IsBusy(one.Key));
        var work = Work.Of(request) with { Target = Target.Of(request) };
        var window = isInCrowd ? _busyKeys : (request.Writes ? Writes : Reads).WindowOf(work);
        Key[] written = [.. operations.Where(one => one.Writes).Select(one => one.Key)];
        return CompeteAsync(request, from, new Contest(window, work, _transactions, written), ask);
    }

    /// <summary>The wait for a rival is no sign of load, so only a request without one reports its latency.</summary>
    private async ValueTask<ClientReply> CompeteAsync(
        ClientRequest request, Requester from, Contest contest, Func<ClientRequest, ValueTask<ClientReply>> ask)
    {
        using var turn = await EnterAsync(contest.Window, from, contest.Work, request.Timeout);
        if (turn.IsRefused)
            return Refusal;
        var (isCharged, hasRival) = (contest.Window != _busyKeys, false);
        foreach (var key in contest.Keys)
            hasRival |= contest.Rivals.Enter(key, isCharged);
        try
        {
            var reply = await ask(After(turn, request));
            if (!hasRival)
                turn.Report(reply);
            return reply;
        }
        finally
        {
            foreach (var key in contest.Keys)
                contest.Rivals.Leave(key, isCharged);
        }
    }

    /// <param name="Keys">Those that the request writes.</param>
    private readonly record struct Contest(FairWindow Window, Work Work, BusyKeys Rivals, Key[] Keys);
}
