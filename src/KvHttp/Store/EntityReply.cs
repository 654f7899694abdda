using KvHttp.Responses;
using KvMessages;
using KvMessages.Client;
using Microsoft.AspNetCore.Http;

namespace KvHttp.Store;

/// <summary>A coordinator's reply as a response.</summary>
internal static class EntityReply
{
    private const string Octets = "application/octet-stream";

    private static readonly HttpDate Dates = new();
    private static readonly HttpDate Modifications = new();

    public static ValueTask WriteAsync(
        HttpContext context, ClientRequest request, ClientReply reply, TimeProvider time)
    {
        var status = StatusOf.Reply(request, reply);
        if (reply.From > 0)
            context.Response.Headers["Kv-Acks"] = AcksText.Of(reply.Acks, reply.From);

        switch (reply)
        {
            case Found found:
                return WriteFound(context, status, found.Entry, time.GetUtcNow());
            case Written written:
                if (request is PutEntity)
                    AddVersion(context, written.Version, time.GetUtcNow());
                context.Send(status, contentLength: 0);
                return default;
            case NotEnoughReplicas few:
                return context.RefuseAsync(Problems.NotEnoughReplicas(request, few));
            case Unavailable unavailable:
                return context.RefuseAsync(Problems.Unavailable(request, unavailable));
            default:
                return context.RefuseAsync(Problems.NotFound);
        }
    }

    private static ValueTask WriteFound(HttpContext context, int status, Entry entry, DateTimeOffset time)
    {
        var tag = AddVersion(context, entry.Version, time);
        if (!EntityTag.Matches(context.Request.Headers.IfNoneMatch, tag))
            return context.SendAsync(status, Octets, entry.Value);
        context.Send(status: 304, contentLength: null);
        return default;
    }

    /// <summary>
    /// Keeps <c>Last-Modified</c> at or before <c>Date</c> (RFC 9110, 8.8.2.1), even if the version comes from a node
    /// whose clock is ahead. Sets <c>Date</c> too, because Kestrel's value is up to a second old.
    /// </summary>
    private static string AddVersion(HttpContext context, Version version, DateTimeOffset time)
    {
        var tag = EntityTag.Of(version);
        var (now, headers) = (time.ToUnixTimeSeconds(), context.Response.Headers);
        headers.ETag = tag;
        headers.Date = Dates.Of(now);
        headers.LastModified = Modifications.Of(Math.Min(version.Milliseconds / 1000, now));
        return tag;
    }
}
