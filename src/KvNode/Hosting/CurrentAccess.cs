using KvNode.Access;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>
/// The certificates and API keys of the node that this process runs now. They can be reloaded while it starts, too,
/// since it may be waiting for peers that refuse its certificate. Thread-safe.
/// </summary>
internal sealed class CurrentAccess(NodeSettings settings, TimeProvider time, ILoggerFactory loggers, ILogger log)
{
    private readonly Lock _lock = new();
    private NodeAccess? _access;

    /// <summary>Loads them for a node that is about to start.</summary>
    /// <returns>Null without <c>--secure</c>.</returns>
    /// <exception cref="SettingsException">A file is unusable.</exception>
    public NodeAccess? Load()
    {
        lock (_lock)
        {
            _access = NodeAccess.Load(settings.Access, settings.Host, time);
            _access?.Log = loggers.CreateLogger<NodeAccess>();
            return _access;
        }
    }

    /// <summary>Before the first <see cref="Load"/>, this leaves the reading to that call.</summary>
    public void Reload()
    {
        if (!settings.Access.IsOn)
        {
            NodeLog.NothingToReload(log);
            return;
        }

        NodeLog.Reloading(log);
        try
        {
            lock (_lock)
                _access?.ReloadNow();
        }
        catch (Exception e)
        {
            AccessLog.ReloadFailed(log, e, e.Message);
        }
    }
}
