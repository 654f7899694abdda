using KvMessages.Access;
using Microsoft.AspNetCore.Authentication;

namespace KvHttp.Access;

/// <summary>Authenticates one request by its header <c>Authorization: Bearer KEY</c>.</summary>
internal sealed class ApiKeyHandler(IServerAccess access, AccessRefusals refusals) : IAuthenticationHandler
{
    public const string Scheme = "Bearer";

    private HttpContext _context = null!;

    /// <summary>Null unless there is exactly one such header: a proxy might have checked the other one.</summary>
    public static string? HeaderOf(HttpContext context) =>
        context.Request.Headers.Authorization is [var only] ? only : null;

    /// <summary>The 401 for a header in which the table has found no valid key.</summary>
    public static ProblemDocument RefusalOf(ApiKeyTable table, string? header) =>
        table.FindExpired(header) is { Expires: { } expired }
            ? Problems.KeyExpired(ApiKey.TextOf(expired))
            : Problems.Unauthorized;

    public Task InitializeAsync(AuthenticationScheme scheme, HttpContext context)
    {
        _context = context;
        return Task.CompletedTask;
    }

    public Task<AuthenticateResult> AuthenticateAsync()
    {
        var table = access.Keys;
        return Task.FromResult(table.FindBearer(HeaderOf(_context)) is { } key
            ? AuthenticateResult.Success(new AuthenticationTicket(new Caller(key, table), Scheme))
            : AuthenticateResult.NoResult());
    }

    public Task ChallengeAsync(AuthenticationProperties? properties) =>
        refusals.TurnAwayAsync(_context, RefusalOf(access.Keys, HeaderOf(_context)));

    public Task ForbidAsync(AuthenticationProperties? properties) =>
        refusals.TurnAwayAsync(_context, Problems.Forbidden(RolePolicies.NeedOf(_context.GetEndpoint())));
}
