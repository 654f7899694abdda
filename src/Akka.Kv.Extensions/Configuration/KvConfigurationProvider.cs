using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>Serves the last complete state of a watched prefix.</summary>
internal sealed class KvConfigurationProvider(KvConfigurationSource source) : ConfigurationProvider, IDisposable
{
    private readonly Lock _gate = new();
    private SettingsWatch? _watch;
    private Dictionary<string, string?> _published = [];
    private bool _isDisposed;

    /// <summary>Starts a new watch, so that an explicit reload sees every write that came before it.</summary>
    public override void Load()
    {
        SettingsWatch watch;
        SettingsWatch? former;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            watch = new(source, Publish);
            (former, _watch) = (_watch, watch);
        }

        former?.Dispose();
        if (watch.Start() is not { } error)
            return;
        if (source.Options.Optional)
        {
            source.Options.OnError(error);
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
            (watch, _watch, _isDisposed) = (_watch, null, true);
        watch?.Dispose();
    }

    public override string ToString() => $"Akka.Kv under '{source.Prefix}'";

    private void Publish(SettingsWatch from, Dictionary<string, string?> settings)
    {
        lock (_gate)
        {
            if (from != _watch || settings.ToHashSet().SetEquals(_published))
                return;
            // A copy, since Set writes to Data.
            (_published, Data) = (settings, new Dictionary<string, string?>(settings, settings.Comparer));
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
            source.Options.OnError(new(
                $"A listener failed on the new settings under '{source.Prefix}': {e.GetBaseException().Message}", e));
        }
    }
}
