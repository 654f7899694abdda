using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace KvTesting.Telemetry;

/// <summary>Keeps what is logged by anyone; by default, warnings and above.</summary>
public sealed class RecordingLog : LoggerFactory
{
    private readonly FakeLogCollector _collector = new();

    public RecordingLog(LogLevel level = LogLevel.Warning)
        : base([], new LoggerFilterOptions { MinLevel = level }) =>
        AddProvider(new FakeLoggerProvider(_collector));

    public IEnumerable<string> Lines =>
        _collector.GetSnapshot().Select(line => $"{line.Level}: {line.Message} {line.Exception}");
}
