using System.Runtime.CompilerServices;
using KvHttp.Logging;

namespace KvHttp.Store;

/// <summary>Passes requests for one key to the front, under limits that single requests and batches share.</summary>
internal sealed class EntityGate(HttpSettings settings, Admission admission, IActorRef front, ILogger log)
{
    /// <summary>A coordinator replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly TimeProvider _time = settings.TimeProvider;
    private readonly AdaptiveLimit _reads = new(admission.Lanes.Reads, settings.OverloadWait);
    private readonly AdaptiveLimit _writes = new(admission.Lanes.Writes, settings.OverloadWait);
    private readonly BusyKeys _ballots = new();
    private readonly ProblemDocument _noReads = Overloaded(settings, isWrite: false);
    private readonly ProblemDocument _noWrites = Overloaded(settings, isWrite: true);

    public IActorRef Front => front;

    /// <summary>Whether the front knows <see cref="RequestBatch"/>.</summary>
    public bool FrontTakesBatches { get; init; }

    public static TimeSpan TimeoutFor(ClientRequest request) => request.Timeout + Grace;

    public ProblemDocument RefusalOf(ClientRequest request) => request is GetEntity ? _noReads : _noWrites;

    /// <summary>The lower of the limits of reads and writes. They recover even if only this method is called.</summary>
    public long PresentLimit()
    {
        var now = _time.GetElapsedTime(0);
        _reads.Advance(now);
        _writes.Advance(now);
        return Math.Min(_reads.Lane.Limit, _writes.Lane.Limit);
    }

    /// <summary>A large value needs this pass until it is answered; other requests get an empty one.</summary>
    public ValueTask<Admission.Pass> AdmitValueAsync(int size, TimeSpan timeout, HttpContext? client) =>
        size <= MemoryBudget.SmallValue
            ? default
            : admission.EnterAsync(new Cost(admission.Lanes.LargeWrites, size), timeout, client);

    /// <param name="queue">Queues the caller's continuation.</param>
    /// <returns>Null when the node is overloaded: answer with <see cref="RefusalOf"/>.</returns>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<ClientReply?> AskAsync(ClientRequest request, Action<IThreadPoolWorkItem> queue)
    {
        if (Enter(request) is not { } ticket)
            return null;
        var outcome = await new PendingReply(front, _time, queue).AskAsync(request, TimeoutFor(request));
        return Leave(request, ticket, outcome);
    }

    /// <summary>
    /// For a request that holds permits of its own lane. Its duration says nothing about the load, so the limits learn
    /// nothing from it. The caller continues in the pool, where it may encode megabytes.
    /// </summary>
    public async Task<ClientReply> AskAdmittedAsync(ClientRequest request)
    {
        var pending = new PendingReply(
            front, _time, static work => ThreadPool.UnsafeQueueUserWorkItem(work, preferLocal: false));
        var outcome = await pending.AskAsync(request, TimeoutFor(request));
        return OutageNote.AddTo(ReplyOf(request, outcome), settings);
    }

    /// <summary>Takes a permit for a request, which must then <see cref="Leave"/>.</summary>
    /// <returns>Null when the node is overloaded: answer with <see cref="RefusalOf"/>.</returns>
    public Ticket? Enter(ClientRequest request)
    {
        var limit = request.NeedsBallot && _ballots.Enter(request.Key) ? null : request is GetEntity ? _reads : _writes;
        var began = _time.GetElapsedTime(0);
        limit?.Advance(began);
        var pass = admission.EnterNow(new Cost(limit?.Lane ?? admission.Lanes.HotKeys, Permits: 1));
        if (pass.Refusal is null)
            return new Ticket(pass, limit, began, WasUnloaded: limit is { IsUnloaded: true });
        limit?.CountRefused();
        if (request.NeedsBallot)
            _ballots.Leave(request.Key);
        return null;
    }

    /// <summary>Sends requests that have entered. The list must not change afterwards.</summary>
    public void Send(IReadOnlyList<BatchedRequest> requests)
    {
        if (FrontTakesBatches)
        {
            front.Tell(new RequestBatch(requests), ActorRefs.NoSender);
            return;
        }

        foreach (var (request, replyTo) in requests)
            front.Tell(request, replyTo);
    }

    /// <summary>Returns the request's permit. Throws if the outcome is a failure or an unknown message.</summary>
    /// <param name="outcome">What the coordinator has sent, or <see cref="ReceiveTimeout"/>.</param>
    public ClientReply Leave(ClientRequest request, in Ticket ticket, object outcome)
    {
        ticket.Pass.Dispose();
        if (request.NeedsBallot)
            _ballots.Leave(request.Key);
        var reply = ReplyOf(request, outcome);
        if (reply is NotEnoughReplicas)
        {
            ticket.Limit?.CountFailed(_time.GetElapsedTime(0) - ticket.Began);
            return OutageNote.AddTo(reply, settings);
        }

        if (reply is not (Unavailable or Unsupported))
            ticket.Limit?.CountServed(ticket.Began, _time.GetElapsedTime(0), ticket.WasUnloaded);
        return reply;
    }

    /// <summary>Built once, since an overloaded node refuses thousands of requests per second.</summary>
    private static ProblemDocument Overloaded(HttpSettings settings, bool isWrite) =>
        Problems.Unavailable(Lanes.Overloaded, settings.RetryAfter, isWrite);

    private ClientReply ReplyOf(ClientRequest request, object outcome) => outcome switch
    {
        ClientReply answer => answer,
        ReceiveTimeout or Status.Failure { Cause: TimeoutException } => Unanswered(request),
        Status.Failure { Cause: { } cause } => throw cause,
        _ => throw new InvalidOperationException($"unexpected reply from a coordinator: {outcome}"),
    };

    private NotEnoughReplicas Unanswered(ClientRequest request)
    {
        HttpLog.NotAnswered(log, request.GetType().Name, TimeoutFor(request));
        var isUnknown = request is not TransactionRequest { Writes: false };
        return new NotEnoughReplicas(
            request.Quorum.Ack, 0, request.Quorum.From, isUnknown, "the request was not answered in time");
    }

    /// <summary>A request's permit, and what the adaptive limit needs to measure the request when it leaves.</summary>
    /// <param name="Limit">Null for a ballot behind another of its key.</param>
    internal readonly record struct Ticket(Admission.Pass Pass, AdaptiveLimit? Limit, TimeSpan Began, bool WasUnloaded);
}
