using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace Pbm.Tests;

public sealed class BusyPortTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("no-such-host.invalid")]
    public async Task A_node_that_cannot_listen_logs_an_error_and_does_without(string host)
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        using var log = new FakeLoggerProvider();
        using var loggers = LoggerFactory.Create(logging => logging.AddProvider(log).SetMinimumLevel(LogLevel.Error));
        var port = ((IPEndPoint)other.LocalEndpoint).Port;
        Assert.Null(await TestNode.StartAsync(TestNode.Settings with { Host = host, Port = port }, [], loggers));
        Assert.StartsWith(
            $"Cannot listen for pbm commands on {host}:{port}", log.Collector.LatestRecord.Message,
            StringComparison.Ordinal);
    }
}
