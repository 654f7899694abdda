using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvHttp.Logging;

/// <summary>
/// Connects only Kestrel to the node's log. The ASP.NET Core layers above it would inspect every request and log
/// several lines for each.
/// </summary>
internal sealed class HostLoggers(ILoggerFactory node) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) =>
        categoryName.StartsWith("Microsoft.AspNetCore.Server.Kestrel", StringComparison.Ordinal)
            ? node.CreateLogger(categoryName)
            : NullLogger.Instance;

    public void AddProvider(ILoggerProvider provider) => node.AddProvider(provider);

    public void Dispose()
    {
        // The node owns the wrapped factory.
    }
}
