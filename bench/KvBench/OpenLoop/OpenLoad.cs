using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;

namespace KvBench.OpenLoop;

/// <summary>
/// Sends requests at a fixed rate, whatever the answers, as many independent clients do. Latency counts from the moment
/// a request was due (as in wrk2), which avoids coordinated omission.
/// </summary>
/// <param name="targets">Asked in turn.</param>
/// <param name="mix">What to ask.</param>
/// <param name="connections">The most connections to each target. A request fails at once if none is free: after
/// waiting, it would reach the node just before its client gives up.</param>
internal sealed class OpenLoad(IReadOnlyList<Uri> targets, RequestMix mix, int connections) : IDisposable
{
    /// <summary>
    /// A later answer counts as a failure. Its connection stays open, because thousands of reconnects a second would
    /// take more processor time than the nodes do.
    /// </summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>A node that has not answered by then never will.</summary>
    private static readonly TimeSpan Hopeless = TimeSpan.FromSeconds(30);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<Exchange> _done = new();
    private readonly ConcurrentStack<HttpWire>[] _idle = [.. targets.Select(_ => new ConcurrentStack<HttpWire>())];
    private readonly SemaphoreSlim[] _places = [.. targets.Select(_ => new SemaphoreSlim(connections))];
    private int _open;

    /// <summary>Since the load began: what <see cref="Exchange.Due"/> refers to.</summary>
    public TimeSpan Now => _clock.Elapsed;

    public IReadOnlyCollection<Exchange> Done => _done;

    /// <summary>Sends so many requests a second for so long.</summary>
    public async Task Run(double rate, TimeSpan length)
    {
        var start = Now;
        for (long sent = 0; Now - start < length;)
        {
            var due = (long)((Now - start).TotalSeconds * rate);
            for (; sent < due; sent++)
                _ = Ask((int)(sent % targets.Count), mix.Next(), start + TimeSpan.FromSeconds(sent / rate));
            await Task.Delay(1);
        }
    }

    /// <summary>Waits for the answers that are still to come.</summary>
    public async Task Finish()
    {
        while (Volatile.Read(ref _open) > 0)
            await Task.Delay(10);
    }

    public void Dispose()
    {
        foreach (var wire in _idle.SelectMany(idle => idle))
            wire.Dispose();
        foreach (var places in _places)
            places.Dispose();
    }

    private async Task Ask(int target, byte[] request, TimeSpan due)
    {
        Interlocked.Increment(ref _open);
        var status = 0;
        var acquired = _places[target].Wait(0);
        if (acquired)
        {
            status = await AskNow(target, request);
            _places[target].Release();
        }

        var took = Now - due;
        _done.Enqueue(new Exchange(due, took, took < Patience ? status : 0));
        Interlocked.Decrement(ref _open);
    }

    private async ValueTask<int> AskNow(int target, byte[] request)
    {
        if (!_idle[target].TryPop(out var wire))
            wire = new HttpWire(targets[target]);
        try
        {
            using var patience = new CancellationTokenSource(Hopeless);
            var status = await wire.Exchange(request, patience.Token);
            _idle[target].Push(wire);
            return status;
        }
        catch (Exception error) when (error is SocketException or IOException or OperationCanceledException)
        {
            wire.Dispose();
            return 0;
        }
    }
}
