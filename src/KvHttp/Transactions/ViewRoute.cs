using System.Text;
using KvHttp.Access;
using KvHttp.Batches;

namespace KvHttp.Transactions;

/// <summary><c>/v0/view</c>: POST opens a view, PUT renews it, and DELETE closes it.</summary>
internal sealed class ViewRoute(
    HttpSettings settings, GrantCheck grants, EntityCheck entities, EntityGate gate, Admission admission, ILogger log)
{
    /// <summary>
    /// Each rank has its own ceiling, so that no crowd keeps a higher rank from renewing its view. All these requests
    /// take turns on one hidden key, so more permits would only lengthen that shared queue.
    /// </summary>
    private readonly Dictionary<ViewRank, Ceiling> _ceilings = Enum.GetValues<ViewRank>().ToDictionary(
        rank => rank, _ => new Ceiling(2, "requests for views arrive faster than the node can serve them"));

    private readonly ViewHolders _holders = new(settings.TimeProvider, log);

    public ValueTask HandleAsync(HttpContext context)
    {
        var method = context.Request.Method;
        var parameters = context.Request.QueryString.Value;
        if (method is not ("POST" or "PUT" or "DELETE"))
            return context.RefuseAsync(Problems.MethodNotAllowed(method, "POST, PUT, DELETE"));
        if (ViewQuery.Parse(parameters, needsId: method is not "POST", settings.MaxTimeout, out var query) is { } error)
            return context.RefuseAsync(Problems.BadParameter(error));
        if (context.Warn(query.Ignored) is { } slip)
            return context.RefuseAsync(slip);
        if ((method is "POST" ? CheckOpening(context, query) : grants.CheckRank(context, query.Id)) is { } refusal)
            return context.RefuseAsync(refusal);
        if (entities.Resolve(Operation.Get, default, out var usual) is { } notReady)
            return context.RefuseAsync(notReady);

        var exchange = Exchange.Of(context);
        exchange.Span = RequestSpan.Begin(exchange);
        return AnswerAsync(context, RequestOf(context, query, usual, grants, settings));
    }

    /// <param name="usual">The options of a request that names none.</param>
    public static ViewRequest RequestOf(
        HttpContext context, ViewQuery query, in EntityOptions usual, GrantCheck grants, HttpSettings settings)
    {
        var timeout = query.Timeout ?? settings.TransactionTimeout;
        ViewRequest request = context.Request.Method switch
        {
            "POST" => new OpenView(query.Prefix, timeout)
            {
                Rank = grants.RankOf(context),
                Purpose = query.IsBackup ? ViewPurpose.Save : ViewPurpose.Listing,
            },
            "PUT" => new RenewView(query.Id, grants.MayRead(context), timeout),
            _ => new CloseView(query.Id, grants.MayRead(context), timeout),
        };
        var exchange = Exchange.Of(context);
        return request with
        {
            Quorum = usual.Quorum,
            Given = usual.Given,
            Span = exchange.Span,
            Trail = exchange.Trail.Ref,
        };
    }

    /// <summary>A browser sends a POST that is not JSON to any origin, so any web page could take all views.</summary>
    private ProblemDocument? CheckOpening(HttpContext context, ViewQuery query) =>
        grants.Check(context, caller => caller.MayRead(query.Prefix))
        ?? (context.Request.Headers.Origin.Count > 0
            ? JsonBody.CheckType(context.Request.ContentType, out _, "POST from a web page")
            : null);

    private async ValueTask AnswerAsync(HttpContext context, ViewRequest request)
    {
        var reply = await AskAsync(context, request);
        _holders.Observe(Exchange.Of(context).Slot.Client, request, reply);
        if (request is OpenView && reply is ViewOpen open)
            await context.SendAsync(201, ContentTypes.Json, Encoding.ASCII.GetBytes($"{{\"view\":\"{open.Id}\"}}"));
        else if ((request, reply) is (RenewView, ViewOpen) or (CloseView, ViewClosed))
            context.Send(204, contentLength: null);
        else if (reply is ViewForbidden)
            await context.RefuseAsync(grants.RefuseView(context));
        else
            await EntityReply.WriteAsync(context, request, reply, settings.TimeProvider);
    }

    private async Task<ClientReply> AskAsync(HttpContext context, ViewRequest request)
    {
        var work = new Work(Work.Unit) { Ceiling = _ceilings[grants.RankOf(context)] };
        using var turn = await admission.Windows.Views.EnterAsync(Requester.Of(context), work, request.Timeout);
        return turn.Refusal ?? await gate.AskAsync(request with { Timeout = turn.LeftOf(request.Timeout) });
    }
}
