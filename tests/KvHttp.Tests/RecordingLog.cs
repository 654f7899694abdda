using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace KvHttp.Tests;

/// <summary>Keeps what is logged at warning or above, by anyone.</summary>
internal sealed class RecordingLog : LoggerFactory
{
    private readonly FakeLogCollector _collector = new();

    public RecordingLog()
        : base([], new LoggerFilterOptions { MinLevel = LogLevel.Warning }) =>
        AddProvider(new FakeLoggerProvider(_collector));

    public IEnumerable<string> Lines =>
        _collector.GetSnapshot().Select(line => $"{line.Level}: {line.Message} {line.Exception}");
}
