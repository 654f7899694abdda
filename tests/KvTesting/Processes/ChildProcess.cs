using System.Text;
using KvTesting.Platform;

namespace KvTesting.Processes;

/// <summary>
/// A process that ends with its owner. Its output is kept for the message of a failing test, and searched for
/// <see cref="NodeErrors"/>.
/// </summary>
public sealed class ChildProcess : IDisposable
{
    private readonly Process _process;
    private readonly string _command;
    private readonly StringBuilder _output = new();
    private readonly StringBuilder _standardOutput = new();
    private readonly ErrorLines _errors = new();
    private bool _isDisposed;

    /// <param name="isShortLived">Tunes the runtime for a test. A process that is measured says false.</param>
    /// <param name="folder">Its working folder; null = that of this process.</param>
    /// <param name="hasInput">Whether it reads from <see cref="Input"/>, and not what this process reads.</param>
    public ChildProcess(
        IReadOnlyList<string> arguments,
        IReadOnlyDictionary<string, string>? environment = null,
        string program = "dotnet",
        bool isShortLived = true,
        string? folder = null,
        bool hasInput = false)
    {
        _command = string.Join(' ', arguments.Prepend(program));
        var start = ProcessControl.Command(program, arguments);
        start.WorkingDirectory = folder;
        start.RedirectStandardInput = hasInput;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.StandardOutputEncoding = start.StandardErrorEncoding = Encoding.UTF8;
        if (isShortLived)
        {
            // A node would spend most of its short life recompiling. Now only very hot code is; the number is in hex.
            start.Environment["DOTNET_TC_CallCountThreshold"] = "4000";
            start.Environment["KV_SIZING"] = "small";
        }

        foreach (var (name, value) in environment ?? new Dictionary<string, string>())
            start.Environment[name] = value;

        _process = new Process { StartInfo = start };
        _process.OutputDataReceived += (_, line) => Keep(line.Data, _standardOutput);
        _process.OutputDataReceived += (_, line) => Printed?.Invoke(line.Data);
        _process.ErrorDataReceived += (_, line) => Keep(line.Data, null);
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>Each further line of the standard output, in order, and null at its end.</summary>
    public event Action<string?>? Printed;

    public bool HasExited => _process.HasExited;

    /// <summary>Valid once the process has ended.</summary>
    public int ExitCode => _process.ExitCode;

    public int Id => _process.Id;

    /// <summary>Resident memory, in bytes.</summary>
    public long Memory => Refreshed().WorkingSet64;

    /// <summary>The most resident memory so far, in bytes.</summary>
    public long PeakMemory => Refreshed().PeakWorkingSet64;

    /// <summary>CPU time used so far.</summary>
    public TimeSpan Processor => Refreshed().TotalProcessorTime;

    /// <summary>Only with <c>hasInput</c>. Closing it ends the input.</summary>
    public Stream Input => _process.StandardInput.BaseStream;

    /// <summary>Both streams, in the order in which the lines came. On every system, a line ends with LF.</summary>
    public string Output
    {
        get
        {
            lock (_output)
                return _output.ToString();
        }
    }

    public string StandardOutput
    {
        get
        {
            lock (_output)
                return _standardOutput.ToString();
        }
    }

    /// <summary>Not on Windows.</summary>
    public void Send(int signal) => Signal.Send(_process.Id, signal);

    /// <summary>Like kill -9: it gets no chance to clean up, and its children live on.</summary>
    public void Kill() => _process.Kill();

    public void Pause() => ProcessControl.Pause(_process);

    public void Resume() => ProcessControl.Resume(_process);

    /// <summary>Waits for the end, and for the last lines of its output.</summary>
    /// <exception cref="TimeoutException">It still runs.</exception>
    public async Task WaitForExit(TimeSpan limit)
    {
        using var deadline = new CancellationTokenSource(limit);
        try
        {
            await _process.WaitForExitAsync(deadline.Token);
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"the process did not end within {limit.TotalSeconds} s; it said:\n{Output}");
        }
    }

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
            return;
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
            _process.WaitForExit();
        }

        _errors.Ended(_command, _process.ExitCode);
        _process.Dispose();
    }

    private Process Refreshed()
    {
        _process.Refresh();
        return _process;
    }

    private void Keep(string? line, StringBuilder? also)
    {
        if (line is null)
            return;
        lock (_output)
        {
            _output.Append(line).Append('\n');
            also?.Append(line).Append('\n');
            _errors.Read(line);
        }
    }
}
