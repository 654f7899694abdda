using System.Runtime.CompilerServices;
using Akka.Actor;
using KvHttp.Load;
using KvHttp.Logging;
using KvHttp.Responses;
using KvHttp.Settings;
using KvMessages.Client;
using Microsoft.Extensions.Logging;

namespace KvHttp.Store;

/// <summary>Passes requests for one key to the front, under limits that single requests and batches share.</summary>
internal sealed class EntityGate(HttpSettings settings, IActorRef front, ILogger log)
{
    /// <summary>A coordinator replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly TimeProvider _time = settings.TimeProvider;
    private readonly LoadGate _reads = new(settings.MaxInFlight, settings.OverloadWait);
    private readonly LoadGate _writes = new(settings.MaxInFlight, settings.OverloadWait);
    private readonly ProblemDocument _noReads = Overloaded(settings, isWrite: false);
    private readonly ProblemDocument _noWrites = Overloaded(settings, isWrite: true);

    public ProblemDocument RefusalOf(ClientRequest request) => request is GetEntity ? _noReads : _noWrites;

    /// <param name="queue">Queues the caller's continuation.</param>
    /// <returns>Null when the node is overloaded: answer with <see cref="RefusalOf"/>.</returns>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<ClientReply?> AskAsync(ClientRequest request, Action<IThreadPoolWorkItem> queue)
    {
        var gate = request is GetEntity ? _reads : _writes;
        var began = _time.GetTimestamp();
        if (!gate.TryEnter(_time.GetElapsedTime(0, began)))
            return null;
        ClientReply? reply = null;
        try
        {
            return reply = await new PendingReply(front, _time, queue).AskAsync(request, request.Timeout + Grace);
        }
        catch (TimeoutException)
        {
            return Unanswered(request);
        }
        finally
        {
            var isServed = reply is not (null or NotEnoughReplicas or Unavailable or Unsupported);
            gate.Leave(isServed ? _time.GetElapsedTime(began) : null);
        }
    }

    /// <summary>Built once, since an overloaded node refuses thousands of requests per second.</summary>
    private static ProblemDocument Overloaded(HttpSettings settings, bool isWrite) => Problems.Unavailable(
        "the node is overloaded and cannot answer more requests in time", settings.RetryAfter, isWrite);

    private NotEnoughReplicas Unanswered(ClientRequest request)
    {
        HttpLog.NotAnswered(log, request.GetType().Name, request.Timeout + Grace);
        return new NotEnoughReplicas(
            request.Quorum.Ack, 0, request.Quorum.From, OutcomeUnknown: true, "the request was not answered in time");
    }
}
