using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>Serves the last complete state of a watched prefix.</summary>
internal sealed class KvConfigurationProvider(KvConfigurationSource source) : ConfigurationProvider, IDisposable
{
    private readonly Lock _gate = new();
    private SettingsWatch? _watch;
    private Reading? _published;
    private bool _isDisposed;

    /// <summary>Starts a new watch, so that an explicit reload sees every write that came before it.</summary>
    public override void Load()
    {
        SettingsWatch watch;
        SettingsWatch? former;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            watch = new(source, _published, Publish);
            former = _watch;
            _watch = watch;
        }

        former?.Dispose();
        if (watch.Start() is not { } error)
            return;
        if (source.Options.Optional)
        {
            source.Report(error);
            return;
        }

        // Nobody disposes of a provider whose first load throws.
        if (former is null)
            watch.Dispose();
        throw error;
    }

    public void Dispose()
    {
        SettingsWatch? watch;
        lock (_gate)
        {
            watch = _watch;
            _watch = null;
            _isDisposed = true;
        }

        watch?.Dispose();
    }

    public override string ToString() => $"Akka.Kv under '{source.Path}'";

    private void Publish(SettingsWatch from, Reading reading)
    {
        lock (_gate)
        {
            if (from != _watch)
                return;
            var isSame = reading.Settings.ToHashSet().SetEquals(_published?.Settings ?? []);
            _published = reading;
            if (isSame)
                return;
            // A copy, since Set writes to Data.
            Data = new Dictionary<string, string?>(reading.Settings, reading.Settings.Comparer);
        }

        // The caller of Load tells the listeners itself.
        if (from.HasStarted)
            TellListeners();
    }

    private void TellListeners()
    {
        try
        {
            OnReload();
        }
        // IOptionsMonitor throws here for a value that it cannot bind. The correction must still arrive.
        catch (AggregateException e)
        {
            source.Report(new(
                $"A listener failed on the new settings under '{source.Path}': {e.GetBaseException().Message}", e));
        }
    }
}
