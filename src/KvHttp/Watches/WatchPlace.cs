using KvMessages.Sampling;

namespace KvHttp.Watches;

/// <summary>One watch in the <see cref="WatchPlaces"/>, and the node's means to end it.</summary>
internal sealed class WatchPlace : IDisposable
{
    public const string Stopping = "the node is stopping; reconnect to any node";

    private const string Displaced =
        "the node has reached its limit of open watches, and this client has far more of them than another one that "
        + "needs a watch; reconnect to any node, and close the watches that you no longer use";

    /// <summary>Never disposed: it has no timer, and its callbacks may still be running.</summary>
    private readonly CancellationTokenSource _ended = new();

    private readonly CancellationTokenRegistration _onStop;
    private volatile bool _isDisplaced;

    public WatchPlace(HttpContext context, bool isFollower, CancellationToken stopping)
    {
        Client = Exchange.Of(context).Slot.Client;
        Name = RequestLoad.ClientOf(context);
        IsFollower = isFollower;
        _onStop = stopping.UnsafeRegister(static ended => ((CancellationTokenSource)ended!).Cancel(), _ended);
    }

    /// <inheritdoc cref="Connections.ConnectionSlot.Client"/>
    public string Client { get; }

    /// <summary>The client as samples name it.</summary>
    public LoadName Name { get; }

    public bool IsFollower { get; }

    /// <summary>Cancelled when the node stops, or has given the place to another client.</summary>
    public CancellationToken Ended => _ended.Token;

    /// <summary>Null until <see cref="Ended"/> is cancelled.</summary>
    public string? WhyEnded => !_ended.IsCancellationRequested ? null : _isDisplaced ? Displaced : Stopping;

    /// <summary>Runs none of the watch's code on the calling thread.</summary>
    public void Displace()
    {
        _isDisplaced = true;
        _ = _ended.CancelAsync();
    }

    public void Dispose() => _onStop.Dispose();
}
