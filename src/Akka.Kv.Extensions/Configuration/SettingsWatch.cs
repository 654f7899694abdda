namespace Akka.Kv.Extensions.Configuration;

/// <summary>Follows a source until it is disposed of, and hands over each complete state.</summary>
/// <param name="publish">Gets this watch and its settings. It must not throw.</param>
/// <param name="last">What the former watch has published; null at the start.</param>
internal sealed class SettingsWatch(
    KvConfigurationSource source, Reading? last, Action<SettingsWatch, Reading> publish) : IDisposable
{
    private readonly IKvClient _client = source.Client();
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource<KvConfigurationException?> _first = new();
    private Reading? _last = last;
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
        if (source.OwnsClient && _client is IDisposable owned)
            owned.Dispose();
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
            Fail(new($"The settings under '{source.Path}' are no longer watched. {reason}", e));
        }
    }

    /// <summary>Returns if the first state does not come, or access is refused. The client survives the rest.</summary>
    private async Task FollowAsync()
    {
        // A load that succeeds takes the ring as it is. Whatever comes later must not blank the settings.
        var known = HasStarted && _last is not null ? _last.Held : [];
        try
        {
            await new SourceCopy(_client, source, known, Publish).FollowAsync(_stop.Token).ConfigureAwait(false);
            // Only a substitute's watch ends by itself.
            if (!HasStarted)
                Fail(new($"The settings under '{source.Path}' could not be loaded. A watch ended before its state."));
        }
        catch (KvException e)
        {
            if (_reportedFailure != e.GetType() && !_stop.IsCancellationRequested)
                Fail(new($"The settings under '{source.Path}' could not be loaded. {e.Message}", e));
            _reportedFailure = e.GetType();
        }
    }

    private void Publish(HeldEntry[] entries, string? notice)
    {
        var reading = new Reading(source.Prefix, entries, _last);
        if (_last is null && !source.Options.Optional && reading.Broken is { } broken)
        {
            Fail(broken);
            return;
        }

        if (notice is not null)
            reading.Faults.Add(notice);
        foreach (var fault in reading.Faults.Except(_reportedFaults, StringComparer.Ordinal))
            source.Report(new(fault));
        ReportLoss(reading);
        _last = reading;
        _reportedFaults = reading.Faults;
        _reportedFailure = null;
        publish(this, reading);
        _first.TrySetResult(null);
    }

    private void ReportLoss(Reading reading)
    {
        if (reading.LostKeys.Except(_last?.LostKeys ?? [], StringComparer.Ordinal).ToList() is not [var first, ..] lost)
            return;
        source.Report(new(
            $"The ring seems to have lost the settings under '{source.Path}'. Keys missing: {lost.Count}, such as "
            + $"'{first}'. Their last values stay in use. Restore them, or reload the configuration to drop them."));
    }

    private void Fail(KvConfigurationException error)
    {
        if (!_first.TrySetResult(error))
            source.Report(error);
    }
}
