using KvCluster.Tests.Crash;
using KvCluster.Tests.Faults;
using KvTesting.Postgres;

namespace KvCluster.Tests.Health;

/// <summary>A fault that can strike running nodes, and be lifted. It is made before they first start.</summary>
/// <param name="Storage">The disk or database of those nodes. Disposing of it also thaws it.</param>
internal sealed record Fault(IDisposable? Storage, Func<Task> Strike, Func<Task> Lift)
{
    private const int SmallDiskMegabytes = 128;

    private Fault(IDisposable storage, Action strike, Action lift)
        : this(storage, () => Task.Run(strike), () => Task.Run(lift))
    {
    }

    /// <summary>For each launch of the nodes that it strikes.</summary>
    public string[] Arguments { get; private init; } = [];

    /// <summary>Whether the nodes must be started again. Otherwise they must recover by themselves.</summary>
    public bool NeedsRestart { get; private init; }

    /// <summary>The events that the nodes may log as errors.</summary>
    public int[] Errors { get; private init; } = [];

    public static Fault ReadOnlyDisk(IReadOnlyList<Node> nodes)
    {
        var disk = new LoopDisk();
        Place(nodes, disk.Path);
        return new(disk, disk.Abort, disk.Remount) { NeedsRestart = true, Errors = [2302, 2403, 2481] };
    }

    public static Fault FullDisk(IReadOnlyList<Node> nodes)
    {
        var disk = new SmallDisk(SmallDiskMegabytes);
        Place(nodes, disk.Path);
        return new(disk, disk.Fill, disk.Free);
    }

    public static Fault FrozenDisk(IReadOnlyList<Node> nodes)
    {
        var disk = new LoopDisk();
        Place(nodes, disk.Path);
        return new(disk, disk.Freeze, disk.Thaw) { Errors = [2302, 2481] };
    }

    public static Fault VanishedDisk(IReadOnlyList<Node> nodes)
    {
        var disk = new SmallDisk(SmallDiskMegabytes);
        Place(nodes, disk.Path);
        return new(disk, disk.Replace, disk.Replace) { NeedsRestart = true, Errors = [5, 2804] };
    }

    public static Fault ReadOnlyDatabase(IReadOnlyList<Node> nodes)
    {
        var server = new PostgresServer();
        return On(server, new(server, () => server.SetReadOnly(true), () => server.SetReadOnly(false)));
    }

    public static Fault HungDatabase(IReadOnlyList<Node> nodes)
    {
        var server = new PostgresServer();
        return On(server, new(server, server.Freeze, server.Thaw));
    }

    public static Fault DeadDatabase(IReadOnlyList<Node> nodes)
    {
        var server = new PostgresServer();
        return On(server, new(server, server.Kill, server.Start));
    }

    public static Fault DeadNodes(IReadOnlyList<Node> nodes) =>
        new(null, () => Task.WhenAll(nodes.Select(node => node.Kill())), () => Task.CompletedTask)
        {
            NeedsRestart = true,
        };

    private static void Place(IReadOnlyList<Node> nodes, string disk) =>
        Directory.CreateSymbolicLink(nodes.Single().DataFolder, disk);

    private static Fault On(PostgresServer server, Fault fault) =>
        fault with { Arguments = PostgresTests.ConfiguredFor(server), Errors = [2302, 2403, 2481] };
}
