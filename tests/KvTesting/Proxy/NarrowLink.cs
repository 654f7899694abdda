namespace KvTesting.Proxy;

/// <summary>
/// A link that all connections share, with the same rate in each direction. It carries the bodies of requests one
/// after another. Answers take turns part by part, so they arrive side by side, and an abandoned one frees the link.
/// </summary>
public sealed class NarrowLink(int bytesPerSecond)
{
    /// <summary>TCP's initial window: ten segments.</summary>
    private const int PartSize = 14_600;

    private readonly Direction _up = new(bytesPerSecond);
    private readonly Direction _down = new(bytesPerSecond);

    /// <summary>Of a request. Computed from the bytes that were queued, so a slow machine cannot lengthen it.</summary>
    public TimeSpan LongestWait => _up.LongestWait;

    /// <summary>For the bytes that are not yet queued.</summary>
    public void ChangeUploadRate(int newBytesPerSecond) => _up.Rate = newBytesPerSecond;

    public async Task Pass(Exchange exchange)
    {
        await Upload(exchange);
        await (exchange.IsStream ? exchange.Pass() : Download(exchange, await exchange.Forward()));
    }

    /// <summary>Ends when the request has crossed the link.</summary>
    public Task Upload(Exchange exchange) => exchange.Delay(_up.Enqueue(exchange.Request.Body.Length));

    public Task Download(Exchange exchange, Message answer) =>
        exchange.AnswerInParts(answer, PartSize, bytes => exchange.Delay(_down.Enqueue(bytes)));

    private sealed class Direction(int bytesPerSecond)
    {
        private readonly Stopwatch _clock = Stopwatch.StartNew();
        private readonly Lock _gate = new();
        private TimeSpan _freeAt;

        public int Rate { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); } = bytesPerSecond;

        public TimeSpan LongestWait { get; private set; }

        /// <returns>The time until these bytes have crossed.</returns>
        public TimeSpan Enqueue(int bytes)
        {
            lock (_gate)
            {
                var now = _clock.Elapsed;
                _freeAt = (_freeAt > now ? _freeAt : now) + TimeSpan.FromSeconds((double)bytes / Rate);
                if (_freeAt - now > LongestWait)
                    LongestWait = _freeAt - now;
                return _freeAt - now;
            }
        }
    }
}
