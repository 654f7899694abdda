using System.Net;
using Microsoft.AspNetCore.Connections;

namespace KvHttp.Connections;

/// <summary>An open connection, as the <see cref="ConnectionLimit"/> sees it.</summary>
internal sealed class ConnectionSlot(ConnectionContext connection, ConnectionLimit limit, TimeProvider time)
{
    private const long Busy = long.MaxValue;

    private readonly string _address = connection.RemoteEndPoint is IPEndPoint { Address: var address }
        ? (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString()
        : "unknown";

    private volatile string? _apiKey;
    private long _idleSince = time.GetTimestamp();
    private volatile bool _isSpare;

    public ConnectionContext Connection => connection;

    /// <summary>Cancelled when the client has gone or half-closed. <see cref="HalfClose"/> hides both.</summary>
    public CancellationToken InputClosed { get; } = connection.ConnectionClosed;

    public ConnectionLimit Limit => limit;

    public string Address => _address;

    /// <summary>Whose share the latest request uses: the name of its API key, or else its address.</summary>
    public string Client => _apiKey ?? _address;

    /// <summary>Whether the connection is beyond the limit.</summary>
    public bool IsSpare
    {
        get => _isSpare;
        set => _isSpare = value;
    }

    /// <summary>A timestamp; later than any other while a request is in progress, however silent that is.</summary>
    public long IdleSince => Volatile.Read(ref _idleSince);

    public bool IsBusy => IdleSince == Busy;

    /// <summary>A watch may never end, so it is not displaced. Watches hold at most half of the slots.</summary>
    public bool IsWatching { get; private set; }

    public bool IsIdleFor(TimeSpan span) => IdleSince is not Busy and var since && time.GetElapsedTime(since) >= span;

    /// <param name="apiKey">The name of the request's API key; null = it has none.</param>
    public void BeginRequest(string? apiKey)
    {
        Volatile.Write(ref _idleSince, Busy);
        if (_apiKey == apiKey)
            return;
        _apiKey = apiKey;
        limit.Update(this);
    }

    /// <summary>The request in progress is a long poll or a stream of changes.</summary>
    public void BeginWatch()
    {
        IsWatching = true;
        limit.Update(this);
    }

    public void EndRequest()
    {
        Volatile.Write(ref _idleSince, time.GetTimestamp());
        if (!IsWatching)
            return;
        IsWatching = false;
        limit.Update(this);
    }
}
