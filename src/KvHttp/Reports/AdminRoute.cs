using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using KvHttp.Access;
using KvHttp.Logging;
using KvMessages.Admin;

namespace KvHttp.Reports;

/// <summary>
/// <c>/v0/cluster</c> and <c>/v0/replicas</c>: the nodes' status reports, and each replica's entry for a key.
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

    private ValueTask RefuseAsync(HttpContext context) =>
        context.RefuseAsync(Problems.NotReady(health.Reason, settings.RetryAfter));

    private async ValueTask AnswerAsync<T>(
        HttpContext context, AdminRequest request, JsonTypeInfo<T> type, Func<T, T> forCaller)
    {
        var timeout = settings.ReportTimeout + Grace;
        try
        {
            var report = forCaller(await reporter.Ask<T>(request, timeout));
            await context.SendAsync(200, ContentTypes.Json, JsonSerializer.SerializeToUtf8Bytes(report, type));
        }
        catch (AskTimeoutException)
        {
            HttpLog.NotAnswered(log, request.GetType().Name, timeout);
            await context.RefuseAsync(Problems.NoReport(timeout));
        }
    }
}
