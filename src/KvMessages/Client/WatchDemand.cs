using Akka.Actor;

namespace KvMessages.Client;

/// <summary>What a client says about its open watch.</summary>
public closed record WatchDemand : INoSerializationVerificationNeeded;

/// <summary>
/// Asks <see cref="WatchEvents.Stream"/> for more, once the previous events are sent. The sender gets one reply within
/// <c>kv.watch.heartbeat</c>: events, or why the stream has ended. A stream that is not asked for
/// <c>kv.range.idle-timeout</c> ends silently.
/// </summary>
public sealed record NextEvents : WatchDemand
{
    public static NextEvents Instance { get; } = new();
}

/// <summary>Tells the front that a watch's client has gone. It has no reply, and is harmless after the end.</summary>
/// <param name="Request">The very object that opened the watch.</param>
public sealed record CancelWatch(WatchRequest Request) : WatchDemand;
