using KvMessages.Access;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace KvHttp.Access;

/// <summary>
/// Decides who may use a route, by ASP.NET Core's policies. <see cref="GrantCheck"/> then decides for which keys.
/// </summary>
internal static class RolePolicies
{
    /// <summary><c>AddAuthentication</c> would add Data Protection, which writes to the home folder.</summary>
    public static void AddRoles(this IServiceCollection services, SecureSettings secure, AccessRefusals refusals)
    {
        services
            .AddSingleton(refusals)
            .AddTransient(_ => new ApiKeyHandler(secure.Access, refusals))
            .AddAuthenticationCore(options =>
            {
                options.AddScheme<ApiKeyHandler>(ApiKeyHandler.Scheme, displayName: null);
                options.DefaultScheme = ApiKeyHandler.Scheme;
            })
            .AddAuthorization(options => options.FallbackPolicy = PolicyOf(Role.Admin));
        if (!secure.Enforce)
            services.AddSingleton<IAuthorizationMiddlewareResultHandler>(new CountOnly(refusals));
    }

    /// <summary>Call after <c>UseRouting</c>.</summary>
    public static void UseRoles(this IApplicationBuilder application, SecureSettings secure, int httpsPort)
    {
        var refusals = application.ApplicationServices.GetRequiredService<AccessRefusals>();
        var httpsRequired = Problems.HttpsRequired(httpsPort);
        application.Use((context, next) =>
        {
            if (context.Request is { IsHttps: true } or { Path.Value: "/health/live" or "/health/ready" })
                return next(context);
            if (!secure.Plain)
                return refusals.TurnAwayAsync(context, httpsRequired);
            refusals.CountWhenAnswered(context, httpsRequired);
            return next(context);
        });
        application.Use(next => LastApproval.Reuse(secure.Access, next)).UseAuthentication().UseAuthorization();
        // Otherwise a request also gets here without approval, and each one must be counted.
        if (secure.Enforce)
            application.Use(LastApproval.Remember);
    }

    public static void Require(this IEndpointConventionBuilder route, Role role) => route.WithMetadata(PolicyOf(role));

    /// <summary>Names the role that an endpoint requires, for a refusal.</summary>
    public static string NeedOf(Endpoint? endpoint)
    {
        var stated = endpoint?.Metadata.GetMetadata<AuthorizationPolicy>()?.Requirements;
        var role = stated is [RoleRequirement requirement] ? requirement.Role : Role.Admin;
        return endpoint is null ? "this path is not a route that the API key may use"
            : role is Role.Read ? "this route needs an API key with the role read or write"
            : $"this route needs an API key with the role {role.ToString().ToLowerInvariant()}";
    }

    private static AuthorizationPolicy PolicyOf(Role role) => new([new RoleRequirement(role)], []);

    private sealed record RoleRequirement(Role Role) : IAuthorizationRequirement, IAuthorizationHandler
    {
        public Task HandleAsync(AuthorizationHandlerContext context)
        {
            if (context.User is Caller caller && caller.Key.Has(Role))
                context.Succeed(this);
            return Task.CompletedTask;
        }
    }

    private sealed class CountOnly(AccessRefusals refusals) : IAuthorizationMiddlewareResultHandler
    {
        public Task HandleAsync(
            RequestDelegate next, HttpContext context, AuthorizationPolicy policy,
            PolicyAuthorizationResult authorizeResult)
        {
            if (authorizeResult.Challenged)
                refusals.Count(context, Problems.Unauthorized);
            else if (authorizeResult.Forbidden)
                refusals.Count(context, Problems.Forbidden(NeedOf(context.GetEndpoint())));
            return next(context);
        }
    }
}
