namespace KvMessages.Admin;

/// <summary>A request for a report. HTTP listeners, the command line and other nodes send them.</summary>
public closed record AdminRequest;

/// <summary>Asks a node for its <see cref="NodeReport"/>. Nodes also send it to each other.</summary>
public sealed record DescribeNode : AdminRequest
{
    public static readonly DescribeNode Instance = new();

    /// <summary>If not zero, the node first samples its load for this long.</summary>
    internal TimeSpan SampleFor { get; init; }

    /// <summary>As <see cref="DescribeCluster.IsBrief"/>.</summary>
    internal bool IsBrief { get; init; }
}

/// <summary>Asks for a <see cref="ClusterReport"/> on all nodes.</summary>
public sealed record DescribeCluster : AdminRequest
{
    public static readonly DescribeCluster Instance = new();

    /// <summary>Each node lists only the peers that are not up, and tells less of its traffic.</summary>
    internal bool IsBrief { get; init; }
}

/// <summary>Asks which replicas hold a key, and in which state. The answer is a <see cref="KeyReport"/>.</summary>
public sealed record InspectKey(Key Key) : AdminRequest;
