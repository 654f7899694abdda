using Microsoft.Extensions.Primitives;

namespace KvHttp.Store;

/// <summary>Checks everything about an entity request that can be known before its body is read.</summary>
internal sealed class EntityCheck(HttpSettings settings, LiveRing ring)
{
    private const string Allow = "GET, HEAD, PUT, PATCH, DELETE";

    private readonly ProblemDocument _tooLarge = Problems.TooLarge(settings.MaxValueSize);
    private readonly long _maxTimeout = (long)settings.MaxTimeout.TotalMilliseconds;

    /// <returns>Null, or why the request is refused.</returns>
    public ProblemDocument? Check(HttpContext context, out EntityOptions options)
    {
        options = default;
        if (Operations.OfEntity(context.Request.Method) is not { } operation)
            return Problems.MethodNotAllowed(context.Request.Method, Allow);
        return CheckParameters(operation, context, out options)
            ?? operation switch
            {
                Operation.Get => null,
                Operation.Add => CheckPatch(context.Request.Headers, ref options),
                _ => CheckCondition(context.Request.Headers, ref options),
            }
            ?? CheckKeepExpiry(options)
            ?? (operation == Operation.Put ? CheckContent(context.Request.Headers) : null)
            ?? (operation == Operation.Get ? null : HeaderSlips.Check(context, operation));
    }

    private ProblemDocument? CheckParameters(Operation operation, HttpContext context, out EntityOptions options)
    {
        options = default;
        if (EntityQuery.Parse(context.Request.QueryString.Value, out var query) is { } malformed)
            return Problems.BadParameter(malformed);
        if (operation == Operation.Add)
            operation = Operations.OfPatch(query);
        return PatchCheck.OfQuery(operation, query) is { } misplaced
            ? Problems.BadParameter(misplaced)
            : WarnOfSlips(context, query, operation) ?? Resolve(operation, query, out options);
    }

    private static ProblemDocument? WarnOfSlips(HttpContext context, in EntityQuery query, Operation operation)
    {
        var taken = TakenBy(operation);
        if (context.Warn(query.IgnoredBeyond(taken), isWrite: operation != Operation.Get) is { } refusal)
            return refusal;
        return query.TtlLacksUnit && taken.HasFlag(EntityParameters.Ttl)
            ? context.Warn(
                Problems.BadParameter(new("ttl", DurationText.UnitWarning)), SlipRecorder.InQuery, isWrite: true)
            : null;
    }

    private static EntityParameters TakenBy(Operation operation) => operation switch
    {
        Operation.Put => EntityParameters.OfPut,
        Operation.Add or Operation.Expire => EntityParameters.OfPatch,
        _ => EntityParameters.OfGetOrDelete,
    };

    private ProblemDocument? CheckPatch(IHeaderDictionary headers, ref EntityOptions options)
    {
        if (PatchCheck.OfHeaders(options.Operation, headers) is { } unfit)
            return unfit;
        if (WriteConditions.Parse(headers, out var ifMatch) is { } malformed)
            return malformed;
        options = options with { Condition = ifMatch };
        return UseDefaultQuorum(ref options);
    }

    /// <summary>Fills in the defaults, and checks the parameters against the ring and the limits.</summary>
    public ProblemDocument? Resolve(Operation operation, in EntityQuery query, out EntityOptions options)
    {
        options = default;
        if (query.Timeout > _maxTimeout)
            return Problems.BadParameter(new ParameterError("timeout", $"timeout must be at most {_maxTimeout} ms"));

        var nodes = ring.Nodes();
        if (nodes < 1)
            return Problems.NotReady("the node has not loaded its ring yet", settings.RetryAfter);
        var defaultFrom = ring.Copies();
        if (QuorumRule.Resolve(query.Ack, query.From, defaultFrom, nodes, out var quorum) is { } unfit)
            return Problems.BadParameter(unfit);

        var timeout = query.Timeout == 0 ? settings.DefaultTimeout : TimeSpan.FromMilliseconds(query.Timeout);
        options = WithTimeToLive(
            new EntityOptions(operation, query.Key, quorum, timeout, null, new Quorum(query.Ack, query.From)),
            query.Ttl);
        options = options with
        {
            KeepsExpiry = query.KeepsExpiry,
            By = query.Add ?? query.By ?? 0,
            Bounds = query.HasBounds ? new CounterBounds(query.Min, query.Max) : null,
        };
        return null;
    }

    /// <param name="ttl">In milliseconds; 0 = for ever.</param>
    public EntityOptions WithTimeToLive(in EntityOptions options, long ttl) =>
        ttl == 0 ? options : options with { ExpiresAt = ExpiryOf(options.Operation, ttl), TimeToLive = ttl };

    /// <summary>Only a PUT carries an expiry time. If that overflows, the value never expires.</summary>
    private long? ExpiryOf(Operation operation, long ttl)
    {
        if (operation != Operation.Put)
            return null;
        var now = settings.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();
        return ttl > long.MaxValue - now ? null : now + ttl;
    }

    private ProblemDocument? CheckCondition(IHeaderDictionary headers, ref EntityOptions options)
    {
        if (WindowTag.In(headers) is not { } window)
            return WriteConditions.Parse(headers, out var condition) ?? AddCondition(condition, ref options);
        options = options with { Window = window };
        return null;
    }

    /// <returns>Null, or why the write's quorum allows no condition.</returns>
    public ProblemDocument? AddCondition(Condition? condition, ref EntityOptions options)
    {
        if (condition is null)
            return null;
        options = options with { Condition = condition };
        return UseDefaultQuorum(ref options);
    }

    /// <returns>Null, or why the quorum does not suit a write that needs a ballot.</returns>
    public ProblemDocument? UseDefaultQuorum(ref EntityOptions options)
    {
        var write = options.Operation switch
        {
            Operation.Add => "an increment",
            Operation.Expire => "an expiry change",
            _ => "a conditional write",
        };
        var unfit =
            QuorumRule.RequireDefault(options.Given, ring.Copies(), ring.Nodes(), write);
        if (unfit is not null)
            return Problems.BadParameter(unfit);
        options = options with { Given = default };
        return null;
    }

    private static ProblemDocument? CheckKeepExpiry(in EntityOptions options) => options switch
    {
        { KeepsExpiry: true, Operation: not Operation.Put } =>
            Problems.BadParameter(new("keepExpiry", "keepExpiry applies only to a PUT: omit it")),
        { KeepsExpiry: true, Condition: null } => Problems.BadParameter(
            new("keepExpiry", "keepExpiry needs a condition: send If-Match with an ETag, or with * for any value")),
        _ => null,
    };

    private ProblemDocument? CheckContent(IHeaderDictionary headers) =>
        headers.ContentRange.Count > 0 ? Problems.PartUnsupported
        : !IsPlain(headers.ContentEncoding) ? Problems.ContentEncodingUnsupported
        : CheckLength(headers);

    /// <summary>Some clients send an empty encoding or <c>identity</c>; both mean none.</summary>
    public static bool IsPlain(StringValues encoding) =>
        encoding is [] or [null or ""] || string.Equals(encoding, "identity", StringComparison.OrdinalIgnoreCase);

    private ProblemDocument? CheckLength(IHeaderDictionary headers) => headers.ContentLength switch
    {
        null => StringValues.IsNullOrEmpty(headers.TransferEncoding) ? Problems.LengthRequired : null,
        var length => length > settings.MaxValueSize ? _tooLarge : null,
    };
}
