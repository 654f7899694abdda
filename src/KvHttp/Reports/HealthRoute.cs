namespace KvHttp.Reports;

/// <summary><c>/health/live</c> and <c>/health/ready</c>: 200, or 503 with the reason.</summary>
internal sealed class HealthRoute(HttpSettings settings, INodeHealth health)
{
    private static readonly byte[] Live = """{"status":"live"}"""u8.ToArray();
    private static readonly byte[] Ready = """{"status":"ready"}"""u8.ToArray();

    public ValueTask LiveAsync(HttpContext context) => health.Live
        ? context.SendAsync(200, ContentTypes.Json, Live)
        : context.RefuseAsync(Problems.NotLive(health.Reason));

    /// <summary>
    /// The quorum counts only on request: whoever starts nodes one after another waits for each to be ready alone.
    /// </summary>
    public ValueTask ReadyAsync(HttpContext context)
    {
        var quorum = context.Request.Query["quorum"].ToString();
        if (quorum is not ("" or "true" or "false"))
            return context.RefuseAsync(Problems.BadParameter(new("quorum", "quorum must be true or false")));
        return (WhyNotReady() ?? (quorum is "true" ? WhyNoQuorum() : null)) is { } reason
            ? context.RefuseAsync(Problems.NotReady(reason, settings.RetryAfter))
            : context.SendAsync(200, ContentTypes.Json, Ready);
    }

    /// <summary>While some keys are served, a load balancer that dropped every node would fail those too.</summary>
    private string? WhyNoQuorum() => settings.Outage() is { IsTotal: true } outage ? outage.Explanation : null;

    /// <summary>Looks twice: the reason has no meaning if the node has become ready meanwhile.</summary>
    private string? WhyNotReady()
    {
        if (health.Ready)
            return null;
        var reason = health.Reason;
        return health.Ready ? null : reason;
    }
}
