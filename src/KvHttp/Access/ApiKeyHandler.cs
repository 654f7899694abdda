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
        refusals.TurnAwayAsync(_context, Problems.Unauthorized);

    public Task ForbidAsync(AuthenticationProperties? properties) =>
        refusals.TurnAwayAsync(_context, Problems.Forbidden(RolePolicies.NeedOf(_context.GetEndpoint())));
}
