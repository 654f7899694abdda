using Akka.Kv.Client.Sharing;

namespace Akka.Kv.Client;

/// <summary>The requests for a single key, and the meaning of their answers.</summary>
/// <param name="quorum">Parameters of the query; empty for the ring's default.</param>
/// <param name="sharing">Null if no call shares a request.</param>
internal sealed class EntityRequests(Ring ring, string quorum, SharingQueues? sharing = null)
{
    public Task<KvEntry?> GetAsync(string key, Deadline deadline, CancellationToken cancellationToken)
    {
        var request = Read(key);
        request = sharing?.OfGet(request, key, quorum, deadline) ?? request;
        return Call("get", request, answer => EntryIn(answer, key), deadline, cancellationToken);
    }

    public Task<KvWriteResult> PutAsync(
        string key, ReadOnlyMemory<byte> value, KvCondition? condition, TimeSpan? ttl, Deadline deadline,
        CancellationToken cancellationToken)
    {
        var request = Write(HttpMethod.Put, key, TtlOf(Expiry.ToMilliseconds(ttl)), value, condition);
        request = sharing?.OfWrite(request, key, quorum, ttl) ?? request;
        return WriteAsync("put", request, deadline, cancellationToken);
    }

    /// <summary>A conditional put that also tells the stored expiry. Without a ttl, it keeps the expiry.</summary>
    public Task<(KvWriteResult Result, long? ExpiresAt)> ReplaceAsync(
        string key, byte[] value, KvCondition condition, TimeSpan? ttl, Deadline deadline,
        CancellationToken cancellationToken)
    {
        var expiry = ttl is null ? "&keepExpiry=1" : TtlOf(Expiry.ToMilliseconds(ttl));
        var request = Write(HttpMethod.Put, key, expiry, value, condition);
        return Call("put", request, answer => (ResultIn(answer), answer.ExpiresAt), deadline, cancellationToken);
    }

    public Task<KvWriteResult> DeleteAsync(
        string key, KvCondition? condition, Deadline deadline, CancellationToken cancellationToken)
    {
        var request = Write(HttpMethod.Delete, key, "", ReadOnlyMemory<byte>.Empty, condition);
        request = sharing?.OfWrite(request, key, quorum, ttl: null) ?? request;
        return WriteAsync("delete", request, deadline, cancellationToken);
    }

    public Task<long> IncrementAsync(
        string key, long by, TimeSpan? ttl, Deadline deadline, CancellationToken cancellationToken)
    {
        var request = Patch(key, Parameter("add", by) + TtlOf(Expiry.ToMilliseconds(ttl)));
        return Call("increment", request, answer => Wire.CounterOf(ValueIn(answer)), deadline, cancellationToken);
    }

    public Task<KvIncrementResult> TryIncrementAsync(
        string key, long by, (long? Min, long? Max) bounds, TimeSpan? ttl, Deadline deadline,
        CancellationToken cancellationToken)
    {
        Bounds.Check(bounds.Min, bounds.Max);
        var limits = Parameter("min", bounds.Min) + Parameter("max", bounds.Max);
        var amount = Parameter(limits.Length == 0 ? "add" : "by", by);
        var request = Patch(key, amount + limits + TtlOf(Expiry.ToMilliseconds(ttl)));
        return Call("increment", request, IncrementIn, deadline, cancellationToken);
    }

    public Task<KvWriteResult> ExpireAsync(
        string key, TimeSpan? ttl, KvCondition? condition, Deadline deadline, CancellationToken cancellationToken)
    {
        var request = Patch(key, TtlOf(Expiry.ToMilliseconds(ttl) ?? 0), condition);
        return Call("expire", request, ExpiryChangeIn, deadline, cancellationToken);
    }

    public static KvEntry? EntryIn(Answer answer, string key)
    {
        if (answer.Status == HttpStatusCode.NotFound)
            return null;
        var version = Wire.VersionOf(answer.Version);
        return new(key, ValueIn(answer), version, Expiry.FromUnixMilliseconds(answer.ExpiresAt));
    }

    /// <summary>A handler that decompresses a body removes the header. Other bytes must not pass for a value.</summary>
    private static byte[] ValueIn(Answer answer) =>
        answer.Response.Content.Headers.NonValidated.TryGetValues("Content-Encoding", out var coding)
        && coding.ToString() is not ("" or "identity")
            ? throw new InvalidDataException(
                $"A proxy has encoded the value with {coding}. Turn that off, or set AutomaticDecompression")
            : answer.Body;

    private static string TtlOf(long? milliseconds) => milliseconds is { } ttl ? $"&ttl={Expiry.WithUnit(ttl)}" : "";

    private static string Parameter(string name, long? number) =>
        number is { } given ? $"&{name}={given.ToString(CultureInfo.InvariantCulture)}" : "";

    private static KvIncrementResult IncrementIn(Answer answer) => answer.Status == HttpStatusCode.Conflict
        ? new(false, Wire.FoundCounterOf(Problem.Parse(answer.Body)))
        : new(true, Wire.CounterOf(ValueIn(answer)));

    private static KvWriteResult ExpiryChangeIn(Answer answer) => answer.Status switch
    {
        HttpStatusCode.NoContent => new(true, Wire.VersionOf(answer.Version))
        {
            ExpiresAt = Expiry.FromUnixMilliseconds(answer.ExpiresAt),
        },
        HttpStatusCode.NotFound => new(false, null),
        _ => ResultIn(answer),
    };

    private static KvWriteResult ResultIn(Answer answer)
    {
        var tag = answer.Version;
        return answer.Status switch
        {
            HttpStatusCode.Created => new(true, Wire.VersionOf(tag)),
            HttpStatusCode.Accepted => new(true, tag is null ? null : Wire.VersionOf(tag)),
            HttpStatusCode.PreconditionFailed => new(false, tag is null ? null : Wire.VersionOf(tag)),
            _ => throw new InvalidDataException($"A write got the status {(int)answer.Status}"),
        };
    }

    private Request Read(string key) => new(HttpMethod.Get, TargetOf(key)) { Key = new(key) };

    private Request Patch(string key, string parameters, KvCondition? condition = null) =>
        Write(HttpMethod.Patch, key, parameters, ReadOnlyMemory<byte>.Empty, condition);

    private Request Write(
        HttpMethod method, string key, string parameters, ReadOnlyMemory<byte> body, KvCondition? condition) =>
        new(method, TargetOf(key) + parameters)
        {
            Body = body,
            Condition = KvCondition.CheckOutsideTransaction(condition),
            Key = new(key, NeedsBallot: condition is { IsTimely: false } || method == HttpMethod.Patch),
        };

    private string TargetOf(string key) => $"/v0/entity?id={Uri.EscapeDataString(Utf8.CheckKey(key))}{quorum}";

    private Task<KvWriteResult> WriteAsync(
        string name, Request request, Deadline deadline, CancellationToken cancellationToken)
    {
        if (request.Condition is not { IsTimely: true })
            return Call(name, request, ResultIn, deadline, cancellationToken);
        var write = new TimelyWrite(ring, request with { Condition = null }, ResultIn);
        return Tracing.TraceAsync(name, () => write.RunAsync(deadline, cancellationToken));
    }

    private Task<T> Call<T>(
        string name, Request request, Func<Answer, T> read, Deadline deadline, CancellationToken cancellationToken) =>
        Tracing.TraceAsync(name, () => ring.SendAsync(request, read, deadline, cancellationToken));
}
