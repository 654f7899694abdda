using System.Diagnostics.Metrics;
using KvHttp.Logging;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace KvHttp.Connections;

/// <summary>
/// Keeps to <see cref="HttpSettings.MaxConnections"/>. A few spare connections are accepted beyond it, since only the
/// request tells a health probe from a client. Kestrel's own limit would close both unanswered, with a warning each.
/// </summary>
internal sealed class ConnectionLimit(HttpSettings settings, Meter meter, ILogger log)
{
    /// <summary>A connection that was used more recently may have its next request under way.</summary>
    private static readonly TimeSpan MinIdle = TimeSpan.FromSeconds(1);

    /// <summary>The time that a spare connection has for its request while others wait for its slot.</summary>
    private static readonly TimeSpan SpareGrace = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly Counter<long> _rejected = meter.CreateCounter<long>(
        "kestrel.rejected_connections", "{connection}", "Connections refused or closed at the connection limit.");

    private readonly Lock _lock = new();
    private readonly HashSet<ConnectionSlot> _regular = [];
    private readonly HashSet<ConnectionSlot> _spare = [];
    private long _rejections;
    private long? _loggedAt;

    /// <summary>Gives a new connection its <see cref="ConnectionSlot"/>, as a feature.</summary>
    /// <returns>False if there is none yet.</returns>
    public bool TryAdd(ConnectionContext connection)
    {
        ConnectionSlot? silent = null;
        lock (_lock)
        {
            var isSpare = _regular.Count >= settings.MaxConnections;
            if (isSpare && _spare.Count >= settings.SpareConnections && (silent = Evict(_spare, SpareGrace)) is null)
                return false;
            var slot = new ConnectionSlot(connection, this, settings.TimeProvider) { IsSpare = isSpare };
            (isSpare ? _spare : _regular).Add(slot);
            connection.Features.Set(slot);
        }

        silent?.Connection.Abort();
        return true;
    }

    /// <summary>Kestrel connection middleware that frees the slot.</summary>
    public ConnectionDelegate Release(ConnectionDelegate next) => async connection =>
    {
        var slot = connection.Features.GetRequiredFeature<ConnectionSlot>();
        try
        {
            await next(connection);
        }
        finally
        {
            lock (_lock)
                (slot.IsSpare ? _spare : _regular).Remove(slot);
        }
    };

    /// <summary>Answers a request on a spare connection. Probes and scrapes displace no client.</summary>
    public ValueTask ServeSpareAsync(ConnectionSlot slot, HttpContext context, Func<HttpContext, ValueTask> route)
    {
        var isProbe = context.Request.Path.Value is "/health/live" or "/health/ready" or "/metrics";
        if (!isProbe && TryPromote(slot))
            return route(context);
        context.CloseAfterwards();
        return isProbe ? route(context) : context.RefuseAsync(Problems.Unavailable(
            $"the node has reached its limit of {settings.MaxConnections} connections", settings.RetryAfter,
            isWrite: context.Request.Method is "PUT" or "DELETE" or "POST"));
    }

    private bool TryPromote(ConnectionSlot slot)
    {
        ConnectionSlot? idle = null;
        lock (_lock)
        {
            if (_regular.Count >= settings.MaxConnections && (idle = Evict(_regular, MinIdle)) is null)
            {
                CountRejection();
                return false;
            }

            _spare.Remove(slot);
            _regular.Add(slot);
            slot.IsSpare = false;
            if (idle is null)
                return true;
            // It holds its descriptor until it has closed.
            _spare.Add(idle);
            idle.IsSpare = true;
        }

        // Unlike an abort, this lets a request finish that has just begun.
        idle.Connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
        return true;
    }

    private ConnectionSlot? Evict(HashSet<ConnectionSlot> slots, TimeSpan minIdle)
    {
        if (slots.MinBy(slot => slot.IdleSince) is not { } oldest || !oldest.IsIdleFor(minIdle))
            return null;
        slots.Remove(oldest);
        CountRejection();
        return oldest;
    }

    private void CountRejection()
    {
        _rejected.Add(1);
        _rejections++;
        if (_loggedAt is { } last && settings.TimeProvider.GetElapsedTime(last) < LogInterval)
            return;
        _loggedAt = settings.TimeProvider.GetTimestamp();
        HttpLog.AtConnectionLimit(log, settings.MaxConnections, _rejections);
    }
}
