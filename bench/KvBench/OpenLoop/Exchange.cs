namespace KvBench.OpenLoop;

/// <summary>One request of an open loop.</summary>
/// <param name="Due">When it was to be sent, since the load began.</param>
/// <param name="Took">The time from then until the answer was read, including any wait for a connection.</param>
/// <param name="Status">The HTTP status; 0 = no answer came in time.</param>
internal readonly record struct Exchange(TimeSpan Due, TimeSpan Took, int Status)
{
    public bool IsSuccess => Status is >= 200 and < 300 or 404;
}
