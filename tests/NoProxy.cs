using System.Net;
using System.Runtime.CompilerServices;

namespace Tests;

/// <summary>Makes the tests' HTTP clients ignore <c>http_proxy</c>: their servers are on this machine.</summary>
internal static class NoProxy
{
    [ModuleInitializer]
    internal static void Apply() => HttpClient.DefaultProxy = new WebProxy();
}
