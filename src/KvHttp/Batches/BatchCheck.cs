namespace KvHttp.Batches;

/// <summary>Checks everything about a batch that can be known before its body is read.</summary>
internal class BatchCheck(HttpSettings settings, LiveRing ring)
{
    /// <summary>Room for a fully escaped key, and an operation's other fields.</summary>
    private const int Envelope = 8 * Key.MaxBytes;

    public int MaxBodySize { get; } =
        Math.Max(settings.Batch.MaxBodySize, int.CreateSaturating(EncodedSize(settings.MaxValueSize) + Envelope));

    public ProblemDocument TooLarge => field ??= Problems.BatchTooLarge(
        $"the body exceeds {MaxBodySize} bytes (kv.batch.max-body-size): {Remedy}");

    protected HttpSettings Settings => settings;

    protected LiveRing Ring => ring;

    protected EntityCheck Entities { get; } = new(settings, ring);

    protected virtual string Name => "batch";

    /// <summary>For a body that is too large.</summary>
    protected virtual string Remedy => "split the batch, and send text with many escapes as Base64";

    /// <summary>The operations end one by one, so their results can too.</summary>
    protected virtual bool CanStream => true;

    /// <returns>Null, or why the request is refused.</returns>
    public ProblemDocument? Check(HttpRequest request, out BatchHead head)
    {
        head = default;
        if (request.Method is not "POST")
            return Problems.MethodNotAllowed(request.Method, "POST");
        if (JsonBody.CheckType(request.ContentType, out var charset, Name) is { } unsupported)
            return unsupported;
        var query = default(BatchQuery);
        if (QueryText.ReadAll(request.QueryString.Value, ref query) is { } malformed)
            return Problems.BadParameter(malformed);
        var problem = Resolve(query.Common, out var common) ?? CheckHeaders(request.Headers);
        var isStreamed = CanStream && request.Accepts(ContentTypes.JsonLinesType);
        head = new BatchHead(common, charset, query.Encoding, query.Ignored, isStreamed);
        return problem;
    }

    /// <summary>Makes the parser for one body.</summary>
    public virtual BatchParser NewParser(EntityOptions common) => new(settings, Entities, common);

    protected virtual ProblemDocument Malformed(string detail) => Problems.BadBatch(detail);

    protected virtual ProblemDocument? Resolve(in EntityQuery query, out EntityOptions common)
    {
        common = default;
        if (query.IsIncrement)
        {
            var name = query.IncrementParameter;
            return Problems.BadParameter(
                new(name, $"{name} does not apply to a batch: give each add the field by, and any min or max"));
        }

        var misplaced = query.Ttl != 0 ? "ttl" : query.KeepsExpiry ? "keepExpiry" : null;
        return misplaced is not null
            ? Problems.BadParameter(new(misplaced, $"{misplaced} does not apply to a batch: set it on each put"))
            : Entities.Resolve(Operation.Get, query, out common);
    }

    /// <summary>Base64 in PEM's lines, the shortest in use: 48 bytes take 64 characters and an escaped CRLF.</summary>
    private static long EncodedSize(int bytes) => (bytes + 47L) / 48 * 68;

    private ProblemDocument? CheckHeaders(IHeaderDictionary headers)
    {
        if (WriteConditions.AreIn(headers))
            return Malformed($"a {Name} cannot have conditional headers: use ifMatch or ifNoneMatch instead");
        if (BatchExpiry.In(headers) is null)
            return Malformed($"{BatchExpiry.Header} must be a time in Unix milliseconds");
        if (!EntityCheck.IsPlain(headers.ContentEncoding))
            return Problems.ContentEncodingUnsupported.WithDetail($"send the {Name} without a Content-Encoding");
        if (headers is { ContentLength: null, TransferEncoding.Count: 0 })
            return Problems.LengthRequired.WithDetail($"a {Name} needs a body, with a Content-Length or in chunks");
        return headers.ContentLength > MaxBodySize ? TooLarge : null;
    }
}
