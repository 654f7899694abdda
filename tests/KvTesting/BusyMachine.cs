namespace KvTesting;

/// <summary>
/// Time limits for nodes that start cold and share their cores with other tests. With the defaults, they would take a
/// stall of a second for a failure. A test of one of these limits sets its own.
/// </summary>
public static class BusyMachine
{
    public static IReadOnlyList<string> Settings { get; } =
    [
        "kv.replication.deadline=10s", "kv.replication.slow-after=5s", "kv.peers.silent-after=5s",
        "kv.admin.report-timeout=4s", "kv.http.overload-wait=5s", "kv.shutdown.drain-timeout=10s",
    ];

    /// <summary>The same, for a command line. A new process also needs longer until its peers have heard it.</summary>
    public static IReadOnlyList<string> Arguments { get; } =
        [.. Settings.Append("kv.peers.hello-timeout=5s").SelectMany(one => new[] { "--set", one })];
}
