using System.Diagnostics;
using Akka.Kv.Testing;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>The process of a node. Disposal stops it cleanly.</summary>
internal sealed class RunningNode : IAsyncDisposable
{
    private static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(20);

    private readonly ChildNode _child;
    private readonly Action<LogLevel, string> _log;

    // What a node prints before its first log entry is the reason why it cannot start.
    private LogLevel _level = LogLevel.Error;

    public RunningNode(ProcessStartInfo command, Action<LogLevel, string> log)
    {
        _log = log;
        _child = new ChildNode(command, Forward, ForwardOutput);
    }

    public int Id => _child.Id;

    /// <summary>The exit code, once the last line is logged.</summary>
    public Task<int> Ended => _child.Ended;

    public async ValueTask DisposeAsync()
    {
        if (!await _child.TryStopAsync(StopLimit).ConfigureAwait(false))
        {
            _log(LogLevel.Error, $"The node did not stop within {StopLimit.TotalSeconds} s, and is killed.");
            _child.Kill();
            await Ended.ConfigureAwait(false);
        }

        _child.Dispose();
    }

    private void Forward(string? line)
    {
        if (line is null)
            return;
        (_level, var text) = NodeLine.Read(line, _level);
        _log(_level, text);
    }

    private void ForwardOutput(string? line)
    {
        if (line is not null)
            _log(LogLevel.Information, line);
    }
}
