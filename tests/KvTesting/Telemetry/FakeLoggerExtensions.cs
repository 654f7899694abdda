using Microsoft.Extensions.Logging.Testing;

namespace KvTesting.Telemetry;

public static class FakeLoggerExtensions
{
    /// <summary>The event ids, in the order in which they were logged.</summary>
    public static List<int> Ids(this FakeLogger log) => [.. log.Collector.GetSnapshot().Select(line => line.Id.Id)];

    /// <summary>The messages, a line each.</summary>
    public static string Text(this FakeLogger log) =>
        string.Concat(log.Collector.GetSnapshot().Select(line => $"{line.Message}\n"));
}
