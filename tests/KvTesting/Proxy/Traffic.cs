using System.Collections.Concurrent;
using System.Net.Sockets;

namespace KvTesting.Proxy;

/// <summary>The requests at all proxies of one client.</summary>
public sealed class Traffic
{
    private readonly ConcurrentQueue<Exchange> _all = new();
    private volatile Func<Exchange, Task> _handler = exchange => exchange.Pass();

    public IEnumerable<Exchange> All => _all;

    /// <summary>Decides about the requests that arrive from now on.</summary>
    public void Intercept(Func<Exchange, Task> handler) => _handler = handler;

    public void Heal() => Intercept(exchange => exchange.Pass());

    /// <summary>The first request that matches meets the fault, and all others pass.</summary>
    public void InterceptOnce(Func<Exchange, bool> matches, Func<Exchange, Task> fault)
    {
        Exchange? first = null;
        Intercept(exchange => matches(exchange) && Interlocked.CompareExchange(ref first, exchange, null) is null
            ? fault(exchange)
            : exchange.Pass());
    }

    /// <summary>The first request that matches meets the fault, and so do all later requests to its URL.</summary>
    public void InterceptNode(Func<Exchange, bool> matches, Func<Exchange, Task> fault)
    {
        FaultProxy? failed = null;
        Intercept(exchange =>
        {
            if (matches(exchange))
                Interlocked.CompareExchange(ref failed, exchange.Proxy, null);
            return exchange.Proxy == Volatile.Read(ref failed) ? fault(exchange) : exchange.Pass();
        });
    }

    /// <summary>As a NAT does after a silence: a request on a connection that is open now gets a reset.</summary>
    public void ForgetConnections()
    {
        var forgotten = All.Select(exchange => exchange.Connection).ToHashSet();
        Intercept(async exchange =>
        {
            if (forgotten.Contains(exchange.Connection))
                exchange.Reset();
            else
                await exchange.Pass();
        });
    }

    public async Task Handle(Exchange exchange)
    {
        _all.Enqueue(exchange);
        try
        {
            await _handler(exchange);
        }
        catch (Exception error) when (error is not (OperationCanceledException or IOException or SocketException))
        {
            // The client sees a closed connection, and a row that fails shows why.
            exchange.Note($"THE PROXY HAS FAILED: {error}");
        }
    }
}
