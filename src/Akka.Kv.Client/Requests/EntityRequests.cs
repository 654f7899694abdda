using System.Globalization;
using System.Net;
using Akka.Kv.Client.Transport;
using Akka.Kv.Client.Transport.Messages;

namespace Akka.Kv.Client;

/// <summary>The requests for a single key, and the meaning of their answers.</summary>
/// <param name="quorum">Parameters of the query; empty for the ring's default.</param>
internal sealed class EntityRequests(Ring ring, string quorum)
{
    public Task<KvEntry?> GetAsync(string key, Deadline deadline, CancellationToken cancellationToken) =>
        Call("get", new(HttpMethod.Get, TargetOf(key)), answer => EntryIn(answer, key), deadline, cancellationToken);

    /// <summary>A get that also tells the node's time, in whole seconds.</summary>
    public Task<(KvEntry? Entry, DateTimeOffset? Date)> GetDatedAsync(
        string key, Deadline deadline, CancellationToken cancellationToken) => Call(
        "get", new(HttpMethod.Get, TargetOf(key)), answer => (EntryIn(answer, key), answer.Response.Headers.Date),
        deadline, cancellationToken);

    public Task<KvWriteResult> PutAsync(
        string key, ReadOnlyMemory<byte> value, KvCondition? condition, TimeSpan? ttl, Deadline deadline,
        CancellationToken cancellationToken)
    {
        var target = TargetOf(key) + (Expiry.ToMilliseconds(ttl) is { } milliseconds ? $"&ttl={milliseconds}" : "");
        var request = new Request(HttpMethod.Put, target) { Body = value, Condition = condition };
        return Call("put", request, ResultIn, deadline, cancellationToken);
    }

    /// <summary>A conditional put that also tells the stored expiry, unless the node is too old for that.</summary>
    /// <param name="ttl">In milliseconds. Such a node uses it even with <paramref name="keepsExpiry"/>.</param>
    public Task<(KvWriteResult Result, long? ExpiresAt)> ReplaceAsync(
        string key, byte[] value, KvCondition condition, long? ttl, bool keepsExpiry, Deadline deadline,
        CancellationToken cancellationToken)
    {
        var target = TargetOf(key) + (ttl is null ? "" : $"&ttl={ttl}") + (keepsExpiry ? "&keepExpiry=1" : "");
        var request = new Request(HttpMethod.Put, target) { Body = value, Condition = condition };
        return Call("put", request, answer => (ResultIn(answer), ExpiryIn(answer)), deadline, cancellationToken);
    }

    public Task<KvWriteResult> DeleteAsync(
        string key, KvCondition? condition, Deadline deadline, CancellationToken cancellationToken)
    {
        var request = new Request(HttpMethod.Delete, TargetOf(key))
        {
            Body = ReadOnlyMemory<byte>.Empty,
            Condition = condition,
        };
        return Call("delete", request, ResultIn, deadline, cancellationToken);
    }

    public static KvEntry? EntryIn(Answer answer, string key)
    {
        if (answer.Status == HttpStatusCode.NotFound)
            return null;
        var version = Wire.VersionOf(answer.Header("ETag"));
        return new(key, answer.Body, version, Expiry.FromUnixMilliseconds(ExpiryIn(answer)));
    }

    private static long? ExpiryIn(Answer answer) =>
        long.TryParse(answer.Header("Kv-Expires-At"), CultureInfo.InvariantCulture, out var time) ? time : null;

    private static KvWriteResult ResultIn(Answer answer)
    {
        var tag = answer.Header("ETag");
        return answer.Status switch
        {
            HttpStatusCode.Created => new(true, Wire.VersionOf(tag)),
            HttpStatusCode.Accepted => new(true, tag is null ? null : Wire.VersionOf(tag)),
            HttpStatusCode.PreconditionFailed => new(false, tag is null ? null : Wire.VersionOf(tag)),
            _ => throw new InvalidDataException($"A write got the status {(int)answer.Status}"),
        };
    }

    private string TargetOf(string key) => $"/v0/entity?id={Uri.EscapeDataString(Utf8.CheckKey(key))}{quorum}";

    private Task<T> Call<T>(
        string name, Request request, Func<Answer, T> read, Deadline deadline, CancellationToken cancellationToken) =>
        Tracing.TraceAsync(name, () => ring.SendAsync(request, read, deadline, cancellationToken));
}
