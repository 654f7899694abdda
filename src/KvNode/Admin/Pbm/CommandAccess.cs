using System.Diagnostics.Metrics;
using KvMessages.Access;
using KvNode.Access;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace KvNode.Admin.Pbm;

/// <summary>Checks the API keys of a secured node's commands. Help and completion take any valid key.</summary>
/// <remarks>
/// As on the HTTP port, <see cref="ApiKeyTable"/> and <see cref="ApiKey"/> decide. ASP.NET's policies do not fit here,
/// since the required role follows from the command in the body, not from a route.
/// </remarks>
internal sealed class CommandAccess(NodeAccess access, Counter<long> refusals, ILogger log)
{
    private static readonly Denial NeedsTls = new(
        "https-required", StatusCodes.Status403Forbidden, Challenge: null,
        "this node accepts commands only over HTTPS: use pbm --ca ca.pem (or KV_CA), with an API key in KV_API_KEY");

    private static readonly Denial NoKey = new(
        "unauthorized", StatusCodes.Status401Unauthorized, "Bearer", "an API key is required: set KV_API_KEY");

    private static readonly Denial UnknownKey =
        NoKey with { Message = "the API key is unknown or revoked: check KV_API_KEY and this node's access.conf" };

    private readonly RevocationChecks _revocations = new(access);

    public IServerAccess Server => access;

    /// <summary>Each series begins at 0, or Prometheus would see no increase at the first refusal.</summary>
    public static Counter<long> CreateCounter(Meter meter)
    {
        var counter = meter.CreateCounter<long>(
            "kv.access.command_refusals", "{command}", "pbm commands that failed an access check, by reason.");
        foreach (var denial in (Denial[])[NeedsTls, NoKey, Forbidden("")])
            counter.Add(0, new KeyValuePair<string, object?>("reason", denial.Reason));
        return counter;
    }

    /// <summary>The check before the body is read.</summary>
    /// <returns>Null = go on.</returns>
    public Denial? Authenticate(HttpContext context)
    {
        if (!context.Request.IsHttps)
        {
            if (!access.Settings.Plain)
                return Count(context, NeedsTls);
            // Counted last, so that a missing key or role keeps its own reason.
            context.Response.OnStarting(() => Task.FromResult(Count(context, NeedsTls)));
        }

        return Enforce(context, Judge(context.Request.Headers.Authorization, needs: null));
    }

    /// <summary>Also logs who runs an admin command.</summary>
    /// <returns>Null = go on.</returns>
    public Denial? Authorize(HttpContext context, Requirement needs, string[] words)
    {
        var header = context.Request.Headers.Authorization;
        var key = access.Keys.FindBearer(header);
        var wasCounted = key is null && !access.Settings.Enforce;
        if (!wasCounted && Enforce(context, Judge(header, needs)) is { } denial)
            return denial;
        if (needs.Role == Role.Admin)
            CommandLog.Admin(log, ClientOf(context), AccessFile.Quote(string.Join(' ', words)), key?.Name ?? "(none)");
        return null;
    }

    /// <summary>Whether the caller could run a command of the role admin. Counts no refusal.</summary>
    public bool AllowsAdmin(HttpContext context) =>
        !access.Settings.Enforce || access.Keys.FindBearer(context.Request.Headers.Authorization) is { Admin: true };

    /// <summary>Cancels <paramref name="revoked"/> if the key loses the role before the result is disposed.</summary>
    public IDisposable Watch(string? authorization, Requirement? needs, CancellationTokenSource revoked) =>
        _revocations.Register(() =>
        {
            if (access.Settings.Enforce && Judge(authorization, needs) is not null)
                _ = revoked.CancelAsync();
        });

    /// <returns>Null unless the header has an API key that has expired.</returns>
    public Denial? IfExpired(string? authorization) =>
        access.Keys.FindExpired(authorization) is { Expires: { } expired }
            ? NoKey with { Message = $"the API key expired on {ApiKey.TextOf(expired)}: put a new one in KV_API_KEY" }
            : null;

    private static string ClientOf(HttpContext context) => $"{context.Connection.RemoteIpAddress}";

    private static Denial Forbidden(string message) =>
        new("forbidden", StatusCodes.Status403Forbidden, "Bearer error=\"insufficient_scope\"", message);

    private Denial? Judge(string? authorization, Requirement? needs)
    {
        if (access.Keys.FindBearer(authorization) is not { } key)
            return string.IsNullOrEmpty(authorization) ? NoKey : IfExpired(authorization) ?? UnknownKey;
        if (needs is null)
            return null;
        var role = needs.Role.ToString().ToLowerInvariant();
        if (!key.Has(needs.Role))
            return Forbidden($"'{needs.Command}' needs the role {role}, which the API key '{key.Name}' lacks");
        if (needs.Key is null || key.MayRead(needs.Key))
            return null;
        var granted = key.Read.Union(key.Write).Select(prefix => AccessFile.Quote(prefix.ToString()));
        return Forbidden($"the API key '{key.Name}' may read only keys that begin with {string.Join(", ", granted)}");
    }

    private Denial? Enforce(HttpContext context, Denial? denial)
    {
        if (denial is null)
            return null;
        Count(context, denial);
        if (access.Settings.Enforce)
            return denial;
        CommandLog.NotEnforced(log, ClientOf(context), denial.Message);
        return null;
    }

    /// <summary>Counts each command once.</summary>
    private Denial Count(HttpContext context, Denial denial)
    {
        if (context.Items.TryAdd(this, null))
            refusals.Add(1, new KeyValuePair<string, object?>("reason", denial.Reason));
        return denial;
    }
}

/// <summary>What a parsed command requires of an API key.</summary>
/// <param name="Key">The key that it reads, if any.</param>
internal sealed record Requirement(string Command, Role Role, Key? Key);

/// <param name="Reason">The metric's label.</param>
/// <param name="Challenge">The value of <c>WWW-Authenticate</c> (RFC 6750), if another API key would help.</param>
internal sealed record Denial(string Reason, int Status, string? Challenge, string Message);
