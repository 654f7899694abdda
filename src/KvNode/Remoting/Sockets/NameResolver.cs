using System.Net;
using System.Net.Sockets;
using Akka.Event;
using KvNode.Lifecycle;
using KvPlatform.Loops;

namespace KvNode.Remoting.Sockets;

/// <summary>
/// Resolves a name anew for each dial. On Unix, .NET's asynchronous lookup blocks a pool thread, so a slow resolver
/// would stall requests. Here each name has at most one lookup under way, on a thread of its own.
/// </summary>
/// <param name="lookUp">The system's resolver, which blocks.</param>
internal sealed class NameResolver(Func<string, IPAddress[]> lookUp, ILoggingAdapter log)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Task<IPAddress[]>> _lookups = [];
    private readonly Dictionary<string, IPAddress[]> _known = [];

    /// <summary>While the resolver is slow or down, its last answer serves; the handshake finds a stale one.</summary>
    /// <exception cref="IOException">The name has no address, or none before the cancellation.</exception>
    public async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellation)
    {
        if (IPAddress.TryParse(host, out var literal))
            return [literal];
        Loop.MustNotBlock("the lookup of a name");
        var timeout = Known(host) is null ? Timeout.InfiniteTimeSpan : Dialer.AttemptDelay;
        try
        {
            return await LookUpAsync(host).WaitAsync(timeout, cancellation);
        }
        catch (Exception e)
            when (e is SocketException or TimeoutException or OperationCanceledException or TaskSchedulerException)
        {
            var reason = e switch
            {
                SocketException => e.Message,
                TaskSchedulerException => "the process is out of threads or file descriptors",
                _ => "the resolver is slow to answer",
            };
            log.Warning(RemotingEvents.NameUnresolved, host, reason);
            return Known(host) ?? throw new IOException($"{host} does not resolve: {reason}", e);
        }
    }

    private IPAddress[]? Known(string host)
    {
        lock (_lock)
            return _known.GetValueOrDefault(host);
    }

    private Task<IPAddress[]> LookUpAsync(string host)
    {
        lock (_lock)
        {
            if (_lookups.TryGetValue(host, out var running) && !running.IsCompleted)
                return running;
            var lookup = Task.Factory.StartNew(
                () => LookUp(host), CancellationToken.None,
                TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
                TaskScheduler.Default);
            lookup.MayBeAbandoned();
            return _lookups[host] = lookup;
        }
    }

    private IPAddress[] LookUp(string host)
    {
        try
        {
            var addresses = lookUp(host);
            if (addresses.Length == 0)
                throw new SocketException((int)SocketError.NoData);
            lock (_lock)
                return _known[host] = addresses;
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.HostNotFound or SocketError.NoData)
        {
            lock (_lock)
                _known.Remove(host);
            throw;
        }
    }
}
