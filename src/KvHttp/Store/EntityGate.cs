using System.Runtime.CompilerServices;
using Akka.Actor;
using KvHttp.Load;
using KvHttp.Logging;
using KvHttp.Responses;
using KvHttp.Settings;
using KvMessages.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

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

    public ProblemDocument RefusalOf(ClientRequest request) => request is GetEntity ? _noReads : _noWrites;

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
        var isBallot = request is AddEntity or { Condition: not null };
        var limit = isBallot && _ballots.Enter(request.Key) ? null : request is GetEntity ? _reads : _writes;
        try
        {
            var began = _time.GetElapsedTime(0);
            limit?.Advance(began);
            var cost = new Cost(limit?.Lane ?? admission.Lanes.HotKeys, Places: 1);
            using var pass = await admission.EnterAsync(cost, request.Timeout);
            if (pass.Refusal is not null)
            {
                limit?.CountRefused();
                return null;
            }

            var wasUnloaded = limit is { IsUnloaded: true };
            var reply = await new PendingReply(front, _time, queue).AskAsync(request, request.Timeout + Grace);
            if (reply is NotEnoughReplicas)
                limit?.CountFailed(_time.GetElapsedTime(0) - began);
            else if (reply is not (Unavailable or Unsupported))
                limit?.CountServed(began, _time.GetElapsedTime(0), wasUnloaded);
            return reply;
        }
        catch (TimeoutException)
        {
            limit?.CountFailed(request.Timeout + Grace);
            return Unanswered(request);
        }
        finally
        {
            if (isBallot)
                _ballots.Leave(request.Key);
        }
    }

    /// <summary>Built once, since an overloaded node refuses thousands of requests per second.</summary>
    private static ProblemDocument Overloaded(HttpSettings settings, bool isWrite) =>
        Problems.Unavailable(Lanes.Overloaded, settings.RetryAfter, isWrite);

    private NotEnoughReplicas Unanswered(ClientRequest request)
    {
        HttpLog.NotAnswered(log, request.GetType().Name, request.Timeout + Grace);
        return new NotEnoughReplicas(
            request.Quorum.Ack, 0, request.Quorum.From, OutcomeUnknown: true, "the request was not answered in time");
    }
}
