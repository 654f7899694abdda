namespace KvContract.Tests.Proxy;

/// <summary>A link that all connections share, and that carries the bodies of requests one after another.</summary>
internal sealed class NarrowLink(int bytesPerSecond)
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Lock _gate = new();
    private TimeSpan _freeAt;

    /// <summary>Computed from the bytes that were queued, so a slow machine does not lengthen it.</summary>
    public TimeSpan LongestWait { get; private set; }

    public async Task Pass(Exchange exchange)
    {
        var dueAt = Enqueue(exchange.Request.Body.Length);
        await Eventually.Holds(() => _clock.Elapsed >= dueAt, "the end of the upload");
        await exchange.Pass();
    }

    private TimeSpan Enqueue(int bytes)
    {
        lock (_gate)
        {
            var now = _clock.Elapsed;
            _freeAt = (_freeAt > now ? _freeAt : now) + TimeSpan.FromSeconds((double)bytes / bytesPerSecond);
            if (_freeAt - now > LongestWait)
                LongestWait = _freeAt - now;
            return _freeAt;
        }
    }
}
