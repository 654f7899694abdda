namespace KvMessages.Admin;

/// <summary>A node's client requests, counted where they are answered. Safe to use from all threads.</summary>
public interface ITraffic
{
    /// <summary>Since the start of the node, and in the last minutes.</summary>
    TrafficReport Report();

    /// <param name="slow">Requests that took longer count as slow.</param>
    /// <returns>Null if latencies are not measured.</returns>
    RequestTally? Tally(TimeSpan slow) => null;
}
