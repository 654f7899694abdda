using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Akka.Kv.Testing;

/// <summary>A node's process and folder. The node stops when its input closes: it cannot outlive its parent.</summary>
internal sealed class NodeProcess : IDisposable
{
    private const int LogLines = 1000;
    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(30);

    private readonly TaskCompletionSource<string?> _url = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<string> _log = new();
    private readonly Lock _gate = new();
    private readonly Process _process;
    private bool _isDisposed;

    public NodeProcess(ProcessStartInfo command)
    {
        command.WorkingDirectory = Folder;
        try
        {
            _process = Process.Start(command)!;
        }
        catch (Win32Exception e)
        {
            Directory.Delete(Folder);
            throw new InvalidOperationException($"The test node did not start: {e.Message}", e);
        }

        Id = _process.Id;
        AppDomain.CurrentDomain.ProcessExit += OnExit;
        _process.OutputDataReceived += (_, line) => Keep(line.Data);
        _process.ErrorDataReceived += (_, line) => Read(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public int Id { get; }

    public string Folder { get; } = Directory.CreateTempSubdirectory("akka-kv-test-").FullName;

    public string Log => string.Join('\n', _log);

    /// <summary>Waits until the node is ready.</summary>
    public async Task<string> UrlAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            if (await _url.Task.WaitAsync(timeout, cancellationToken).ConfigureAwait(false) is { } url)
                return url;
        }
        catch (TimeoutException e)
        {
            throw new InvalidOperationException(
                $"The test node was not ready within {timeout.TotalSeconds} s. On a slow machine, raise "
                + $"KvTestNodeOptions.StartTimeout. Its log:\n{Log}", e);
        }

        await _process.WaitForExitAsync(cancellationToken).ConfigureAwait(false);
        throw new InvalidOperationException(
            $"The test node exited with code {_process.ExitCode} before it was ready. Its log:\n{Log}");
    }

    public void Dispose()
    {
        lock (_gate)
        {
            if (_isDisposed)
                return;
            _isDisposed = true;
            AppDomain.CurrentDomain.ProcessExit -= OnExit;
            using var process = _process;
            process.Kill();
            if (!process.WaitForExit(KillTimeout))
            {
                throw new TimeoutException(
                    $"The test node, process {Id}, still runs {KillTimeout.TotalSeconds} s after it was killed. "
                    + $"Delete {Folder} once it has ended.");
            }

            process.StandardInput.Dispose();
            NodeFolder.Delete(Folder);
        }
    }

    private void OnExit(object? sender, EventArgs e) => Dispose();

    private void Read(string? line)
    {
        Keep(line);
        if (line is null)
            _url.TrySetResult(null);
        else if (!_url.Task.IsCompleted && Regex.Match(line, @"Ready at (https?://[\d.:]+)") is { Success: true } ready)
            _url.TrySetResult(ready.Groups[1].Value);
    }

    private void Keep(string? line)
    {
        if (line is not null)
            _log.Enqueue(line);
        if (_log.Count > LogLines)
            _log.TryDequeue(out _);
    }
}
