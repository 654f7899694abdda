using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Akka.Kv.Testing;

/// <summary>A test node's process, its folder and the end of its log.</summary>
internal sealed class NodeProcess : IDisposable
{
    private const int LogLines = 1000;
    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(30);

    private readonly TaskCompletionSource<string?> _url = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<string> _log = new();
    private readonly Lock _gate = new();
    private readonly ChildNode _child;
    private bool _isDisposed;

    public NodeProcess(ProcessStartInfo command)
    {
        command.WorkingDirectory = Folder;
        try
        {
            _child = new ChildNode(command, Read, Keep);
        }
        catch (Win32Exception e)
        {
            Directory.Delete(Folder);
            throw new InvalidOperationException($"The test node did not start: {e.Message}", e);
        }

        AppDomain.CurrentDomain.ProcessExit += OnExit;
    }

    public int Id => _child.Id;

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

        var code = await _child.Ended.WaitAsync(cancellationToken).ConfigureAwait(false);
        throw new InvalidOperationException(
            $"The test node exited with code {code} before it was ready. Its log:\n{Log}");
    }

    public void Dispose()
    {
        lock (_gate)
        {
            if (_isDisposed)
                return;
            _isDisposed = true;
            AppDomain.CurrentDomain.ProcessExit -= OnExit;
            using var child = _child;
            child.Kill();
            if (!child.WaitForExit(KillTimeout))
            {
                throw new TimeoutException(
                    $"The test node, process {Id}, still runs {KillTimeout.TotalSeconds} s after it was killed. "
                    + $"Delete {Folder} once it has ended.");
            }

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
