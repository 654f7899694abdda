using Akka.Configuration;
using KvHttp.Settings;
using KvNode.Access;
using KvNode.Admin;
using KvNode.Ballots;
using KvNode.Clock;
using KvNode.Clustering;
using KvNode.Hints;
using KvNode.Hosting;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Membership;
using KvNode.Peers;
using KvNode.Ranges;
using KvNode.Remoting;
using KvNode.Repair;
using KvNode.Requests;
using KvNode.Storage;
using KvNode.Telemetry;
using KvNode.Watches;

namespace KvNode.Settings;

/// <summary>A node's configuration, typed and validated, so that its users need not check the values again.</summary>
public sealed record NodeSettings
{
    private const string DataKey = Variables.DataKey;
    private const string LoopsKey = "kv.node.loops";
    private const int MaxLoops = 64;

    /// <summary>The name or address by which the other nodes reach this one.</summary>
    public required string Host { get; init; }

    /// <summary>0 = a free one.</summary>
    public required int RemotePort { get; init; }

    /// <summary>A full path.</summary>
    public required string DataFolder { get; init; }

    /// <summary>
    /// The ring's first members as <c>host:port</c>, this node included; empty = a ring of this node alone.
    /// </summary>
    public required IReadOnlyList<string> Ring { get; init; }

    /// <summary>How the ring is maintained after the first start.</summary>
    public required RingSettings RingKeeping { get; init; }

    /// <summary>Without a listener a node is a replica only.</summary>
    public required bool HasListener { get; init; }

    /// <summary>As configured, before memory and the open file limit lower them.</summary>
    public required HttpSettings Http { get; init; }

    /// <inheritdoc cref="HttpSettings.Port"/>
    public int HttpPort => Http.Port;

    /// <summary>Used only by a secured node.</summary>
    public required int HttpsPort { get; init; }

    public required ReplicationSettings Replication { get; init; }

    public required PeerSettings Peers { get; init; }

    public required HintSettings Hints { get; init; }

    public required RepairSettings Repair { get; init; }

    public required MembershipSettings Membership { get; init; }

    public required PbmSettings Pbm { get; init; }

    public required ClockSettings Clock { get; init; }

    public required DatabaseSettings Database { get; init; }

    public required StorageSettings Storage { get; init; }

    public required RangeSettings Range { get; init; }

    public required AdminSettings Admin { get; init; }

    /// <summary>How long requests in flight may take to finish when the node stops.</summary>
    public required TimeSpan DrainTimeout { get; init; }

    /// <summary>How long the memtable flush may take when the node stops; zero skips it.</summary>
    public required TimeSpan FlushTimeout { get; init; }

    public required LogSettings Log { get; init; }

    public required TelemetrySettings Telemetry { get; init; }

    /// <summary>The whole configuration, for parts that read their own keys.</summary>
    public required Config Config { get; init; }

    /// <summary>This node's name in the ring, unless <see cref="RemotePort"/> is 0.</summary>
    public string Address => $"{Host}:{RemotePort}";

    /// <inheritdoc cref="RingSettings.Zone"/>
    internal string? Zone => RingKeeping.Zone;

    /// <summary>How many loops run the requests; 0 = the thread pool does.</summary>
    internal int Loops { get; init; }

    internal BindSettings Bind { get; init; } = new();

    internal AccessSettings Access { get; init; } = AccessSettings.Default;

    internal MemorySettings Memory { get; init; } = MemorySettings.Default;

    internal BallotSettings Ballots { get; init; } = BallotSettings.Default;

    internal WatchSettings Watch { get; init; } = WatchSettings.Default;

    internal NodeLimits Limits { get; init; } = NodeLimits.Default;

    /// <inheritdoc cref="NodeContext.Shortages"/>
    internal IShortages? Shortages { get; init; }

    /// <inheritdoc cref="CommonSettings.Of"/>
    internal IReadOnlyDictionary<string, string> Common => CommonSettings.Of(this);

    /// <summary>
    /// For a node that shares its process with a program: caches that are <c>auto</c> get their smallest sizes.
    /// </summary>
    /// <exception cref="SettingsException">Lists every unknown key or invalid value.</exception>
    public static NodeSettings Read(Config config) => Read(config, ProcessLimits.Current with { IsShared = true });

    /// <exception cref="SettingsException">Lists every unknown key or invalid value.</exception>
    internal static NodeSettings Read(Config config, ProcessLimits limits)
    {
        var reader = new SettingsReader(config);
        foreach (var fault in UnknownKeys.Misplaced(config, ConfigLayers.Reference))
            reader.Fault(fault);
        UnknownKeys.In(config, ConfigLayers.Reference, "kv").ForEach(reader.Fault);
        reader.ThrowIfFaulty();
        var settings = ReadKeys(config, reader) with { Loops = ReadLoops(reader, limits.Cores) };
        if (settings.DataFolder.Length == 0)
            reader.Fault(DataKey, $"{DataKey} is empty");
        JournalChoice.Check(settings, reader);
        reader.ThrowIfFaulty();
        RingAddresses.Check(settings, reader);
        return settings.WithMemory(reader, limits);
    }

    private static NodeSettings ReadKeys(Config config, SettingsReader reader)
    {
        var replication = ReplicationSettings.Read(reader);
        var range = RangeSettings.Read(reader);
        var watch = WatchSettings.Read(reader);
        var admin = AdminSettings.Read(reader);
        return new NodeSettings
        {
            Host = RingAddresses.Host(reader),
            RemotePort = reader.Number("kv.node.remote-port", 0, ushort.MaxValue),
            Bind = BindSettings.Read(reader),
            DataFolder = reader.Folder(DataKey) is { Length: > 0 } folder ? Path.GetFullPath(folder) : "",
            Ring = RingAddresses.Members(reader),
            RingKeeping = RingSettings.Read(reader) with
            {
                Join = RingAddresses.Members(reader, RingAddresses.JoinKey),
            },
            Repair = RepairSettings.Read(reader),
            Access = AccessSettings.Read(reader),
            HasListener = reader.Switch("kv.http.enabled"),
            Http = HttpKeys.Read(reader, replication, range, watch, admin),
            HttpsPort = reader.Number("kv.http.https-port", 0, ushort.MaxValue),
            Replication = replication,
            Ballots = BallotSettings.Read(reader),
            Watch = watch,
            Peers = PeerSettings.Read(reader),
            Hints = HintSettings.Read(reader),
            Membership = MembershipSettings.Read(reader),
            Pbm = PbmSettings.Read(reader),
            Clock = new ClockSettings(
                reader.Duration("kv.clock.max-drift", TimeSpan.FromMilliseconds(1)),
                reader.Duration("kv.clock.ceiling-window", TimeSpan.FromMilliseconds(300))),
            Database = DatabaseSettings.Read(reader),
            Storage = StorageSettings.Read(reader, StorageSizes.Smallest),
            Range = range,
            Admin = admin,
            DrainTimeout = reader.Duration("kv.shutdown.drain-timeout", TimeSpan.Zero),
            FlushTimeout = reader.Duration("kv.shutdown.flush-timeout", TimeSpan.Zero),
            Log = LogSettings.Read(reader),
            Telemetry = TelemetrySettings.Read(reader),
            Config = config,
        };
    }

    /// <summary>The other half of the cores is for the journal, the state and the thread pool.</summary>
    private static int ReadLoops(SettingsReader reader, int cores) => reader.IsWord("off", LoopsKey)
        ? 0
        : reader.NumberOr("auto", LoopsKey, 0, MaxLoops) ?? Math.Clamp(cores / 2, 1, MaxLoops);

    private NodeSettings WithMemory(SettingsReader reader, ProcessLimits limits)
    {
        var heap = limits.HeapLimit - Storage.Memory;
        var memory = MemorySettings.Read(reader, Http, Access.IsOn, heap);
        var isSmall = reader.Choice("kv.storage.sizing", ("machine", false), ("small", true));
        reader.ThrowIfFaulty();
        var usesRocks = Database is { IsPostgres: false, Class: null };
        var sizes = isSmall || limits.IsShared
            ? StorageSizes.Smallest
            : StorageSizes.Of(limits.HeapLimit, limits.OutsideHeap, memory.UnclaimedOf(heap), limits.Cores, usesRocks);
        var storage = StorageSettings.Read(reader, sizes) with
        {
            // The journal must queue what both budgets admit, or admitted writes would fail with an unknown outcome.
            AdmittedBytes = 2 * Math.Min(memory.InFlight, long.MaxValue / 2),
            ChangeLog = (Watch.LogSize, Watch.Linger),
        };
        return this with { Memory = memory, Storage = storage };
    }
}
