using KvHttp.Queries;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Traffic;
using KvMessages;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace KvHttp.Store;

/// <summary>Checks everything about an entity request that can be known before its body is read.</summary>
internal sealed class EntityCheck(HttpSettings settings)
{
    private const string Allow = "GET, HEAD, PUT, DELETE";

    private readonly ProblemDocument _tooLarge = Problems.TooLarge(settings.MaxValueSize);
    private readonly long _maxTimeout = (long)settings.MaxTimeout.TotalMilliseconds;

    /// <returns>Null, or why the request is refused.</returns>
    public ProblemDocument? Check(HttpContext context, out EntityOptions options)
    {
        options = default;
        if (Operations.OfEntity(context.Request.Method) is not { } operation)
            return Problems.MethodNotAllowed(context.Request.Method, Allow);
        return CheckParameters(operation, context.Request.QueryString, out options)
            ?? (operation == Operation.Get ? null : CheckCondition(context.Request.Headers, ref options))
            ?? (operation == Operation.Put ? CheckContent(context.Request.Headers) : null);
    }

    private ProblemDocument? CheckParameters(Operation operation, QueryString parameters, out EntityOptions options)
    {
        options = default;
        if (EntityQuery.Parse(parameters.Value, out var query) is { } malformed)
            return Problems.BadParameter(malformed);
        if (query.Timeout > _maxTimeout)
            return Problems.BadParameter(new ParameterError("timeout", $"timeout must be at most {_maxTimeout} ms"));

        var nodes = settings.NodesInRing();
        if (nodes < 1)
            return Problems.NotReady("the node does not know its ring yet", settings.RetryAfter);
        var defaultFrom = settings.CurrentDefaultFrom;
        if (QuorumRule.Resolve(query.Ack, query.From, defaultFrom, nodes, out var quorum) is { } unfit)
            return Problems.BadParameter(unfit);

        var timeout = query.Timeout == 0 ? settings.DefaultTimeout : TimeSpan.FromMilliseconds(query.Timeout);
        options = new EntityOptions(
            operation, query.Key, quorum, timeout, ExpiryOf(operation, query.Ttl), new Quorum(query.Ack, query.From))
        {
            TimeToLive = query.Ttl == 0 ? null : query.Ttl,
        };
        return null;
    }

    /// <summary>Only a PUT has a time to live. If the expiry time overflows, the value never expires.</summary>
    private long? ExpiryOf(Operation operation, long ttl)
    {
        if (operation != Operation.Put || ttl == 0)
            return null;
        var now = settings.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();
        return ttl > long.MaxValue - now ? null : now + ttl;
    }

    private ProblemDocument? CheckCondition(IHeaderDictionary headers, ref EntityOptions options)
    {
        if (WriteConditions.Parse(headers, out var condition) is { } problem)
            return problem;
        if (condition is null)
            return null;
        if (QuorumRule.RequireDefault(options.Given, settings.CurrentDefaultFrom, settings.NodesInRing()) is { } unfit)
            return Problems.BadParameter(unfit);
        options = options with { Condition = condition, Given = default };
        return null;
    }

    private ProblemDocument? CheckContent(IHeaderDictionary headers) =>
        headers.ContentRange.Count > 0 ? Problems.PartUnsupported
        : headers.ContentEncoding.Count > 0 && !IsPlain(headers.ContentEncoding) ? Problems.ContentEncodingUnsupported
        : CheckLength(headers);

    /// <summary>Some clients send an empty encoding or <c>identity</c>; both mean none.</summary>
    private static bool IsPlain(StringValues encoding) =>
        encoding is [null or ""] || string.Equals(encoding, "identity", StringComparison.OrdinalIgnoreCase);

    private ProblemDocument? CheckLength(IHeaderDictionary headers) => headers.ContentLength switch
    {
        null => StringValues.IsNullOrEmpty(headers.TransferEncoding) ? Problems.LengthRequired : null,
        var length => length > settings.MaxValueSize ? _tooLarge : null,
    };
}
