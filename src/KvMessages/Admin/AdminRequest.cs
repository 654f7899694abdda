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

    /// <summary>Asks for <see cref="NodeReport.Slow"/>.</summary>
    internal bool WantsSlow { get; init; }
}

/// <summary>Asks for a <see cref="ClusterReport"/> on all nodes.</summary>
public sealed record DescribeCluster : AdminRequest
{
    public static readonly DescribeCluster Instance = new();

    /// <summary>Each node lists only the peers that are not up, and tells less of its traffic.</summary>
    internal bool IsBrief { get; init; }
}

/// <summary>Asks for the ring's busiest keys and clients. The answer is the JSON of <c>kv top</c>, as text.</summary>
public sealed record DescribeTop : AdminRequest
{
    /// <summary>How long the nodes sample.</summary>
    public const int Seconds = 2;
}

/// <summary>Asks for the slow requests of all nodes. The answer is a <see cref="SlowReport"/>.</summary>
public sealed record DescribeSlow : AdminRequest;

/// <summary>Asks which replicas hold a key, and in which state. The answer is a <see cref="KeyReport"/>.</summary>
public sealed record InspectKey(Key Key) : AdminRequest;
