using KvPlatform;

namespace KvNode.Files;

/// <summary>
/// Divides the limit on open files, so that clients cannot take what the node needs itself. The runtime needs
/// descriptors even to start a thread or to load an assembly.
/// </summary>
internal sealed record DescriptorBudget(int Limit)
{
    /// <summary>The open files of a state that a backup reads or writes, perhaps beside those of a node.</summary>
    public const int BackupStateFiles = 32;

    /// <summary>Two for each assembly, and some for the journal, the log and the small files.</summary>
    private const int Runtime = 480;

    /// <summary>From this limit on, clients have enough, and the state gets a larger share.</summary>
    private const int Ample = 16_384;

    /// <summary>From this limit on, the state keeps all its files open, which spares each lookup a cache.</summary>
    private const int Unbounded = 65_536;

    private const int MinShare = 16;

    public static DescriptorBudget OfProcess { get; } = new(DescriptorLimit.Read());

    /// <summary>The loops that read sockets. Each has two descriptors.</summary>
    public int Pollers { get; init; }

    /// <summary>How many files RocksDB may keep open; null = all.</summary>
    public int? StateFiles => Limit < Unbounded ? State : null;

    /// <summary>Connections to the <c>pbm</c> port.</summary>
    public int Commands => Math.Max(MinShare, Limit / 25);

    /// <summary>HTTP connections, including the spare ones.</summary>
    public int Http => Math.Max(MinShare, Limit - Runtime - (2 * Pollers) - State - Peers - Commands);

    /// <summary>How many of a node's files the process <c>akka-kv backup</c> may hold, beside its two states.</summary>
    public int HeldFiles => Math.Max(MinShare, Limit - Runtime - (2 * BackupStateFiles));

    private int State => Limit / (Limit < Ample ? 8 : 4);

    /// <summary>Connections to other nodes and to PostgreSQL, and files of hints.</summary>
    private int Peers => Limit / 12;
}
