using System.Text.RegularExpressions;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>
/// The process's default proxy, such as that of <c>http_proxy</c>, except for loopback. .NET would send requests for
/// <c>localhost</c> to the proxy too, where that name means another machine.
/// </summary>
internal sealed partial class OutgoingProxy : IWebProxy
{
    public ICredentials? Credentials
    {
        get => HttpClient.DefaultProxy.Credentials;
        set => throw new NotSupportedException("Set the credentials of HttpClient.DefaultProxy.");
    }

    /// <returns>Null if the default proxy will do. Only unwrapped can it fail over to another, on Windows.</returns>
    public static OutgoingProxy? For(IEnumerable<Uri> urls) => urls.Any(url => url.IsLoopback) ? new() : null;

    /// <returns>The proxy of a handler with default settings, even for loopback; null if there is none.</returns>
    public static Uri? DefaultFor(Uri url) =>
        HttpClient.DefaultProxy.IsBypassed(url) ? null : HttpClient.DefaultProxy.GetProxy(url);

    /// <returns>Words to append to the URL in a message; empty if no proxy is used.</returns>
    public static string Mention(Uri url) =>
        // The proxy's URL may hold a password, which Authority leaves out.
        new OutgoingProxy().GetProxy(url) is { } proxy ? $" through the proxy {proxy.Authority}" : "";

    /// <summary>An error's text without credentials in URLs. .NET quotes a proxy's URL when a tunnel fails.</summary>
    public static string WithoutPassword(string text) => UserInfo().Replace(text, "");

    public Uri? GetProxy(Uri destination) => destination.IsLoopback ? null : DefaultFor(destination);

    public bool IsBypassed(Uri host) => host.IsLoopback || HttpClient.DefaultProxy.IsBypassed(host);

    [GeneratedRegex(@"(?<=://)[^/\s]*@")]
    private static partial Regex UserInfo();
}
