namespace KvHttp.Load;

/// <summary>A request's part of a <see cref="FairWindow"/> until it is disposed, or its refusal.</summary>
internal readonly record struct Turn(Flow Flow, Departure Departure, TimeSpan Waited = default) : IDisposable
{
    /// <summary>Null = the request is admitted.</summary>
    public Unavailable? Refusal { get; init; }

    /// <summary>What a wait has left of a timeout: whole milliseconds, and at least one.</summary>
    public static TimeSpan LeftOf(TimeSpan timeout, TimeSpan waited) =>
        TimeSpan.FromMilliseconds(Math.Max(1, (timeout - waited).Ticks / TimeSpan.TicksPerMillisecond));

    public TimeSpan LeftOf(TimeSpan timeout) => LeftOf(timeout, Waited);

    /// <summary>Lets the window learn from the request's latency. Call it before the turn is disposed.</summary>
    public void Report(ClientReply reply) => Flow.Window.Learn(Departure, reply);

    public void Dispose() => Flow?.Window.Return(Flow, Departure.Work);
}
