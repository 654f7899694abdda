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
    /// <summary>The time that a spare connection has for its request while others wait for its slot.</summary>
    private static readonly TimeSpan SpareGrace = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly Counter<long> _rejected = meter.CreateCounter<long>(
        "kestrel.rejected_connections", "{connection}", "Connections refused or closed at the connection limit.");

    private readonly Lock _lock = new();
    private readonly HashSet<ConnectionSlot> _regular = [];
    private readonly HashSet<ConnectionSlot> _spare = [];

    /// <summary>The spare connections that once were regular.</summary>
    private readonly HashSet<ConnectionSlot> _displaced = [];

    private readonly ConnectionShares _shares = new(settings.MaxConnections);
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
            if (isSpare && _spare.Count >= settings.SpareConnections && (silent = EvictSilentSpare()) is null)
                return false;
            var slot = new ConnectionSlot(connection, this, settings.TimeProvider);
            Place(slot, isSpare);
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
                Remove(slot);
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

    /// <summary>The slot has another client now, or a watch has begun or ended on it.</summary>
    public void Update(ConnectionSlot slot)
    {
        lock (_lock)
        {
            _shares.Remove(slot);
            if (!slot.IsWatching && _regular.Contains(slot))
                _shares.Add(slot);
        }
    }

    /// <summary>
    /// Gives a spare connection a regular slot, if need be in exchange. A displaced connection that is in use ends with
    /// its next answer, since closing it now could lose a request.
    /// </summary>
    public bool TryPromote(ConnectionSlot slot)
    {
        ConnectionSlot? displaced = null;
        lock (_lock)
        {
            if (_regular.Count >= settings.MaxConnections)
            {
                CountRejection();
                displaced = _shares.ChooseFor(slot.Client);
                if (displaced is null || (displaced.IsBusy && !HasRoomToFinish()))
                    return false;
                // It holds its descriptor until it has closed.
                Place(displaced, isSpare: true);
                _displaced.Add(displaced);
            }

            Place(slot, isSpare: false);
        }

        // Unlike an abort, this lets a request finish that has just begun.
        if (displaced?.IsIdleFor(ConnectionShares.MinIdle) == true)
            displaced.Connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
        return true;
    }

    /// <summary>A range or an upload may take long, so half of the spare slots are left to new connections.</summary>
    private bool HasRoomToFinish() => _displaced.Count(slot => slot.IsBusy) < settings.SpareConnections / 2;

    private void Place(ConnectionSlot slot, bool isSpare)
    {
        Remove(slot);
        slot.IsSpare = isSpare;
        (isSpare ? _spare : _regular).Add(slot);
        if (!isSpare)
            _shares.Add(slot);
    }

    private void Remove(ConnectionSlot slot)
    {
        (slot.IsSpare ? _spare : _regular).Remove(slot);
        _displaced.Remove(slot);
        _shares.Remove(slot);
    }

    private ConnectionSlot? EvictSilentSpare()
    {
        if (_spare.MinBy(slot => slot.IdleSince) is not { } oldest || !oldest.IsIdleFor(SpareGrace))
            return null;
        Remove(oldest);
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
        // The shares leave out the connections of watches.
        var counts = _regular.CountBy(slot => slot.Client);
        var (client, held) = counts.DefaultIfEmpty(new("none", 0)).MaxBy(count => count.Value);
        HttpLog.AtConnectionLimit(log, settings.MaxConnections, _rejections, client, held);
    }
}
