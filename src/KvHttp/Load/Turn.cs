namespace KvHttp.Load;

/// <summary>A request's part of a <see cref="FairWindow"/> until it is disposed. The default is a refusal.</summary>
internal readonly struct Turn(FairWindow window, Flow flow, Departure departure) : IDisposable
{
    public bool IsRefused => window is null;

    public FairWindow Window => window;

    public Departure Departure => departure;

    public TimeSpan Waited { get; init; }

    /// <summary>What a wait has left of a timeout: whole milliseconds, and at least one.</summary>
    public static TimeSpan LeftOf(TimeSpan timeout, TimeSpan waited) =>
        TimeSpan.FromMilliseconds(Math.Max(1, (timeout - waited).Ticks / TimeSpan.TicksPerMillisecond));

    public TimeSpan LeftOf(TimeSpan timeout) => LeftOf(timeout, Waited);

    /// <summary>Lets the window learn from the request's latency. Call it before the turn is disposed.</summary>
    public void Report(ClientReply reply) => window.Learn(departure, reply);

    /// <summary>Grows to at least so much if the window has room. Dispose the result instead of this turn.</summary>
    public Turn? TryGrowTo(long cost, int requests)
    {
        var held = departure.Work;
        var more = new Work(Math.Max(0, cost - held.Cost), Math.Max(0, requests - held.Requests));
        return more is { Cost: 0, Requests: 0 } || window.TryTake(flow, more, out _)
            ? With(held.Cost + more.Cost, held.Requests + more.Requests)
            : null;
    }

    /// <summary>Returns all but so much. Dispose the result instead of this turn.</summary>
    public Turn Keep(long cost, int requests)
    {
        var held = departure.Work;
        (cost, requests) = (Math.Min(cost, held.Cost), Math.Min(requests, held.Requests));
        window.Return(flow, held.Cost - cost, held.Requests - requests);
        return With(cost, requests);
    }

    public void Dispose() => window?.Return(flow, departure.Work.Cost, departure.Work.Requests);

    private Turn With(long cost, int requests) =>
        new(window, flow, departure with { Work = departure.Work with { Cost = cost, Requests = requests } });
}
