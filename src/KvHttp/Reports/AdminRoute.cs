using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using KvHttp.Access;
using KvHttp.Logging;
using KvMessages.Admin;

namespace KvHttp.Reports;

/// <summary>
/// <c>/v0/cluster</c>, <c>/v0/replicas</c>, <c>/v0/top</c> and <c>/v0/slow</c>: the reports that nodes make together.
/// </summary>
/// <param name="reporter">Answers an <see cref="AdminRequest"/>.</param>
internal sealed class AdminRoute(
    HttpSettings settings, GrantCheck grants, IActorRef reporter, INodeHealth health, ILogger log)
{
    /// <summary>The reporter replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    public ValueTask ClusterAsync(HttpContext context)
    {
        if (!health.Reports)
            return RefuseAsync(context);
        var query = new QueryReader(context.Request.QueryString.Value);
        var request = new DescribeCluster { IsBrief = query.Switch("brief") };
        if (query.Error is { } malformed)
            return context.RefuseAsync(Problems.BadParameter(malformed));
        return context.Warn(query.Ignored()) is { } slip
            ? context.RefuseAsync(slip)
            : AnswerAsync(context, request, AdminJson.Default.ClusterReport, ForCaller);

        ClusterReport ForCaller(ClusterReport report) => grants.AllowsAdmin(context) ? report.ForAdmins() : report;
    }

    public ValueTask ReplicasAsync(HttpContext context)
    {
        if (!health.Reports)
            return RefuseAsync(context);
        if (EntityQuery.Parse(context.Request.QueryString.Value, out var query) is { } malformed)
            return context.RefuseAsync(Problems.BadParameter(malformed));
        if (context.Warn(query.IgnoredBeyond(EntityParameters.Id)) is { } slip)
            return context.RefuseAsync(slip);
        return grants.Check(context, query.Key, writes: false) is { } refusal
            ? context.RefuseAsync(refusal)
            : AnswerAsync(context, new InspectKey(query.Key), AdminJson.Default.KeyReport, report => report);
    }

    public ValueTask TopAsync(HttpContext context) => health.Reports
        ? AnswerAsync<string>(
            context, new DescribeTop(), Encoding.UTF8.GetBytes, TimeSpan.FromSeconds(DescribeTop.Seconds))
        : RefuseAsync(context);

    public ValueTask SlowAsync(HttpContext context) => health.Reports
        ? AnswerAsync(context, new DescribeSlow(), AdminJson.Default.SlowReport, report => report)
        : RefuseAsync(context);

    private ValueTask RefuseAsync(HttpContext context) =>
        context.RefuseAsync(Problems.NotReady(health.Reason, settings.RetryAfter));

    private ValueTask AnswerAsync<T>(
        HttpContext context, AdminRequest request, JsonTypeInfo<T> type, Func<T, T> forCaller) =>
        AnswerAsync<T>(context, request, report => JsonSerializer.SerializeToUtf8Bytes(forCaller(report), type));

    /// <param name="sampling">How long the nodes work before they report.</param>
    private async ValueTask AnswerAsync<T>(
        HttpContext context, AdminRequest request, Func<T, byte[]> toJson, TimeSpan sampling = default)
    {
        var timeout = sampling + settings.ReportTimeout + Grace;
        try
        {
            await context.SendAsync(200, ContentTypes.Json, toJson(await reporter.Ask<T>(request, timeout)));
        }
        catch (AskTimeoutException)
        {
            HttpLog.NotAnswered(log, request.GetType().Name, timeout);
            await context.RefuseAsync(Problems.NoReport(timeout));
        }
    }
}
