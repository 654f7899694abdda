using System.Collections.Concurrent;
using System.Diagnostics;

namespace KvSmoke;

/// <summary>A running program. Its standard output is kept as bytes, and its standard error as its log.</summary>
internal sealed class Child : IDisposable
{
    /// <summary>Wine's services inherit standard error from the first program, so its end may never come.</summary>
    private static readonly TimeSpan LastLinesLimit = TimeSpan.FromSeconds(10);

    private readonly ConcurrentQueue<string> _log = new();
    private readonly MemoryStream _output = new();
    private readonly Process _process;
    private readonly CancellationToken _stop;
    private readonly Task _readingOutput;
    private readonly Task _readingLog;

    public Child(ProcessStartInfo start, CancellationToken stop)
    {
        _stop = stop;
        _process = Process.Start(start)!;
        _readingOutput = _process.StandardOutput.BaseStream.CopyToAsync(_output, CancellationToken.None);
        _readingLog = ReadLog();
    }

    public bool HasExited => _process.HasExited;

    public IEnumerable<string> Log => _log;

    public string EndOfLog => string.Join('\n', _log.ToArray().TakeLast(40));

    /// <summary>Complete once the program has exited.</summary>
    public byte[] Output => _output.ToArray();

    /// <summary>Writes to standard input, and closes it.</summary>
    public async Task EndInput(byte[] bytes)
    {
        await using var input = _process.StandardInput.BaseStream;
        await input.WriteAsync(bytes, _stop);
    }

    /// <returns>The exit code.</returns>
    public async Task<int> WaitForExit()
    {
        try
        {
            await Task.WhenAll(_process.WaitForExitAsync(_stop), _readingOutput).WaitAsync(Programs.Patience, _stop);
        }
        catch (TimeoutException)
        {
            var command = string.Join(' ', _process.StartInfo.ArgumentList);
            throw new SmokeFailure($"'{command}' ends within {Programs.Patience}", $"it still runs:\n{EndOfLog}");
        }

        // WhenAny, since running into this limit is no failure.
        await Task.WhenAny(_readingLog.WaitAsync(LastLinesLimit, _stop));
        return _process.ExitCode;
    }

    /// <summary>Includes its children, since a launcher may be a script.</summary>
    public void Kill() => _process.Kill(entireProcessTree: true);

    public void Dispose()
    {
        Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private async Task ReadLog()
    {
        using var errors = _process.StandardError;
        while (await errors.ReadLineAsync(CancellationToken.None) is { } line)
            _log.Enqueue(line);
    }
}
