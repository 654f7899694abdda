using KvMessages.Access;
using Microsoft.AspNetCore.Http.Features;

namespace KvHttp.Access;

/// <summary>
/// The last request on a connection that a role's policy let pass. A policy sees only the header, the table of keys
/// and the endpoint, so while these stay the same, so does its verdict. Asking again would add a third to a local read.
/// </summary>
internal sealed record LastApproval(string Header, Endpoint Endpoint, Caller Caller)
{
    /// <summary>Middleware before authentication. The route still checks its prefixes.</summary>
    public static RequestDelegate Reuse(IServerAccess access, RequestDelegate next) => context =>
    {
        // Kestrel hands out the same string when a connection repeats a header.
        if (ConnectionOf(context).Get<LastApproval>() is not { } last
            || !ReferenceEquals(last.Header, ApiKeyHandler.HeaderOf(context))
            || last.Caller.Table != access.Keys
            || last.Endpoint != context.GetEndpoint())
            return next(context);
        context.User = last.Caller;
        return last.Endpoint.RequestDelegate!(context);
    };

    /// <summary>Middleware after authorization.</summary>
    public static RequestDelegate Remember(RequestDelegate next) => context =>
    {
        if (context.User is Caller caller && context.GetEndpoint() is { } endpoint
            && ApiKeyHandler.HeaderOf(context) is { } header)
            ConnectionOf(context).Set(new LastApproval(header, endpoint, caller));
        return next(context);
    };

    private static IFeatureCollection ConnectionOf(HttpContext context) =>
        Exchange.Of(context).Slot.Connection.Features;

    /// <summary>A record would print the header.</summary>
    public override string ToString() => $"{Caller.Key} for {Endpoint}";
}
