using System.Globalization;
using System.Text;

namespace KvHttp.Store;

/// <summary>A coordinator's reply as a response.</summary>
internal static class EntityReply
{
    private const string Octets = "application/octet-stream";

    /// <summary>The last response's date, which most of the next ones share.</summary>
    private static volatile HttpDate? _date;

    public static ValueTask WriteAsync(
        HttpContext context, ClientRequest request, ClientReply reply, TimeProvider time)
    {
        var status = StatusOf.Reply(request, reply);
        if (reply.From > 0)
            context.Response.Headers["Kv-Acks"] = AcksOf(reply);

        switch (reply)
        {
            case Found found:
                return WriteFound(context, found.Entry, time.GetUtcNow());
            case Written written:
                Exchange.Of(context).Audit?.Version = written.Version;
                if (request is PutEntity or ExpireEntity)
                    AddValidators(context, written.Version, time.GetUtcNow());
                else if (request.Condition is not null || request.Window is not null)
                    context.Response.Headers.ETag = EntityTag.Of(written.Version);
                AddExpiry(context, written.ExpiresAt);
                context.Send(status, contentLength: status == 204 ? null : 0);
                return default;
            case Added added:
                Exchange.Of(context).Audit?.Version = added.Tag;
                if (added.Tag is { } stored)
                    AddValidators(context, stored, time.GetUtcNow());
                AddExpiry(context, added.ExpiresAt);
                return context.SendAsync(status, ContentTypes.Text, TextOf(added));
            case ConditionFailed { Tag: { } missed } when request.Window is not null:
                return context.RefuseAsync(WindowTag.Refuse(context.Response, missed));
            case ConditionFailed { Tag: { } current }:
                context.Response.Headers.ETag = EntityTag.Of(current);
                return RefuseCondition(context, ProblemOf(request, reply));
            default:
                return context.RefuseAsync(ProblemOf(request, reply));
        }
    }

    /// <param name="reply">One with a status of 400 or above.</param>
    public static ProblemDocument ProblemOf(ClientRequest request, ClientReply reply) => reply switch
    {
        ConditionFailed { Tag: null } when request is ExpireEntity => Problems.NotFound,
        ConditionFailed failed => Problems.WriteConditionFailed(failed),
        NotAdded refused when request is AddEntity add => Problems.NotAdded(refused, add.By, add.Bounds),
        OutsideView => Problems.OutsideView,
        ViewNotNeeded => Problems.ViewNotNeeded,
        ViewVetoed => Problems.ViewVetoed,
        ViewClosed => Problems.ViewClosed,
        NotEnoughReplicas few => Problems.NotEnoughReplicas(request, few),
        Unavailable unavailable => Problems.Unavailable(request, unavailable),
        _ => Problems.NotFound,
    };

    /// <summary>The counter as a GET would return it.</summary>
    public static byte[] TextOf(Added added) =>
        Encoding.ASCII.GetBytes(added.Value.ToString(CultureInfo.InvariantCulture));

    /// <summary>A client with a weak tag would otherwise read and try again for ever, and never learn why.</summary>
    private static ValueTask RefuseCondition(HttpContext context, ProblemDocument problem) => context.RefuseAsync(
        context.Response.Headers.ETag.Count > 0
        && EntityTag.Elements(context.Request.Headers.IfMatch).Exists(EntityTag.IsWeak)
            ? problem.WithDetail($"{problem.Detail}. If-Match has {Problems.WeakTag}")
            : problem);

    private static ValueTask WriteFound(HttpContext context, Entry entry, DateTimeOffset time)
    {
        var (tag, modified) = AddValidators(context, entry.Tag, time);
        AddExpiry(context, entry.ExpiresAt);
        var status = ReadConditions.Evaluate(context.Request.Headers, tag, modified);
        return status == 200 ? context.SendAsync(status, Octets, entry.Value) : WriteUnmet(context, status);
    }

    private static void AddExpiry(HttpContext context, long? expiresAt)
    {
        if (expiresAt is { } time)
            context.Response.Headers["Kv-Expires-At"] = time.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Answers a read whose condition does not hold.</summary>
    /// <param name="status">304 or 412.</param>
    public static ValueTask WriteUnmet(HttpContext context, int status)
    {
        if (status == 412)
            return RefuseCondition(context, Problems.ReadConditionFailed);
        context.Send(status, contentLength: null);
        return default;
    }

    /// <summary>
    /// Keeps <c>Last-Modified</c> at or before <c>Date</c> (RFC 9110, 8.8.2.1), even if the tag comes from a node
    /// whose clock is ahead. Sets <c>Date</c> too, because Kestrel's value is up to a second old.
    /// </summary>
    private static (string Tag, long Modified) AddValidators(HttpContext context, Version tag, DateTimeOffset time)
    {
        var now = time.ToUnixTimeSeconds();
        var headers = context.Response.Headers;
        var text = EntityTag.Of(tag);
        var modified = Math.Min(tag.Milliseconds / 1000, now);
        headers.ETag = text;
        var date = _date is { } last && last.Seconds == now ? last : _date = new HttpDate(now, DateOf(now));
        headers.Date = date.Text;
        headers.LastModified = modified == now ? date.Text : DateOf(modified);
        return (text, modified);
    }

    /// <summary>The usual quorum needs no new text.</summary>
    private static string AcksOf(ClientReply reply) =>
        reply is { Acks: 2, From: 3 } ? "2/3" : $"{reply.Acks}/{reply.From}";

    private static string DateOf(long unixSeconds) =>
        DateTimeOffset.FromUnixTimeSeconds(unixSeconds).ToString("r", CultureInfo.InvariantCulture);

    private sealed record HttpDate(long Seconds, string Text);
}
