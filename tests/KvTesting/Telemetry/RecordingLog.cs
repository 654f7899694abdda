using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace KvTesting.Telemetry;

/// <summary>Keeps what is logged; by default, warnings and above. Errors are <see cref="NodeErrors"/> too.</summary>
public sealed class RecordingLog : LoggerFactory
{
    private readonly FakeLogCollector _collector = new();

    public RecordingLog(LogLevel level = LogLevel.Warning)
        : base([NodeErrors.Provider], new LoggerFilterOptions { MinLevel = level }) =>
        AddProvider(new FakeLoggerProvider(_collector));

    public IEnumerable<string> Lines =>
        _collector.GetSnapshot().Select(line => $"{line.Level}: {line.Message} {line.Exception}");
}
