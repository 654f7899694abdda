using System.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>The process of a node. Disposal stops it cleanly.</summary>
internal sealed class RunningNode : IAsyncDisposable
{
    private static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(20);

    private readonly Process _process;
    private readonly Action<LogLevel, string> _log;

    // What a node prints before its first log entry is the reason why it cannot start.
    private LogLevel _level = LogLevel.Error;

    public RunningNode(ProcessStartInfo command, Action<LogLevel, string> log)
    {
        _log = log;
        _process = Process.Start(command)!;
        _process.OutputDataReceived += (_, line) =>
        {
            if (line.Data is { } text)
                _log(LogLevel.Information, text);
        };
        _process.ErrorDataReceived += (_, line) => Forward(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        Id = _process.Id;
        Ended = EndAsync();
    }

    public int Id { get; }

    /// <summary>The exit code, once the last line is logged.</summary>
    public Task<int> Ended { get; }

    public async ValueTask DisposeAsync()
    {
        _process.StandardInput.Close();
        try
        {
            await Ended.WaitAsync(StopLimit).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            _log(LogLevel.Error, $"The node did not stop within {StopLimit.TotalSeconds} s, and is killed.");
            _process.Kill();
            await Ended.ConfigureAwait(false);
        }

        _process.Dispose();
    }

    private void Forward(string? line)
    {
        if (line is null)
            return;
        (_level, var text) = NodeLine.Read(line, _level);
        _log(_level, text);
    }

    private async Task<int> EndAsync()
    {
        await _process.WaitForExitAsync().ConfigureAwait(false);
        return _process.ExitCode;
    }
}
