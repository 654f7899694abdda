using Akka.Kv.Client;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>Follows a prefix until it is disposed of, and hands over each complete state.</summary>
/// <param name="publish">Gets this watch and its settings. It must not throw.</param>
internal sealed class SettingsWatch(
    KvConfigurationSource source, Action<SettingsWatch, Dictionary<string, string?>> publish) : IDisposable
{
    private readonly KvClient _client = source.Client();
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource<KvConfigurationException?> _first = new();
    private List<string> _reportedFaults = [];
    private Type? _reportedFailure;

    /// <summary>Whether <see cref="Start"/> has its result.</summary>
    public bool HasStarted => _first.Task.IsCompleted;

    /// <summary>Blocks until the first state is published or the first attempt has failed.</summary>
    /// <returns>That failure. The watch goes on either way.</returns>
    public KvConfigurationException? Start()
    {
        _ = RunAsync();
        return _first.Task.GetAwaiter().GetResult();
    }

    /// <remarks>It does not wait for the watch to end: the caller may be one of its listeners.</remarks>
    public void Dispose()
    {
        _stop.Cancel();
        if (source.OwnsClient)
            _client.Dispose();
    }

    private async Task RunAsync()
    {
        try
        {
            while (true)
            {
                await FollowAsync().ConfigureAwait(false);
                using var pause = new PeriodicTimer(source.Options.RetryInterval, source.Options.TimeProvider);
                await pause.WaitForNextTickAsync(_stop.Token).ConfigureAwait(false);
            }
        }
        catch (Exception) when (_stop.IsCancellationRequested)
        {
            _first.TrySetResult(null);
        }
        catch (Exception e)
        {
            var reason = e is OperationCanceledException or ObjectDisposedException
                ? "The KvClient was disposed of."
                : e.Message;
            Fail(new($"The settings under '{source.Prefix}' are no longer watched. {reason}", e));
        }
    }

    /// <summary>Returns if the first state does not come, or access is refused. The client outlasts the rest.</summary>
    private async Task FollowAsync()
    {
        try
        {
            var copy = new PrefixCopy(source.Prefix);
            await foreach (var change in _client.WatchPrefixAsync(source.Prefix, _stop.Token).ConfigureAwait(false))
            {
                copy.Apply(change);
                if (change is KvChange.Synced)
                    Publish(copy);
            }
        }
        catch (KvException e)
        {
            if (_reportedFailure != e.GetType() && !_stop.IsCancellationRequested)
                Fail(new($"The settings under '{source.Prefix}' could not be loaded. {e.Message}", e));
            _reportedFailure = e.GetType();
        }
    }

    private void Publish(PrefixCopy copy)
    {
        var (settings, faults) = copy.Read();
        foreach (var fault in faults.Except(_reportedFaults, StringComparer.Ordinal))
            source.Options.OnError(new(fault));
        (_reportedFaults, _reportedFailure) = (faults, null);
        publish(this, settings);
        _first.TrySetResult(null);
    }

    private void Fail(KvConfigurationException error)
    {
        if (!_first.TrySetResult(error))
            source.Options.OnError(error);
    }
}
