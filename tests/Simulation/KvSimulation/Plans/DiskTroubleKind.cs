namespace KvSimulation.Plans;

internal enum DiskTroubleKind
{
    /// <summary>Every write fails.</summary>
    Fails,

    /// <summary>Nothing returns.</summary>
    Stalls,

    /// <summary>Nothing more can be written.</summary>
    Full,

    /// <summary>Some writes still fit.</summary>
    NearlyFull,

    /// <summary>Some commits are reported as failed although they land, and some lookups hang.</summary>
    InDoubt,

    /// <summary>A sync takes much of a request's timeout. Lookups are as quick as ever.</summary>
    Slow,

    /// <summary>A sync outlasts a request's timeout. Lookups are as quick as ever.</summary>
    Crawls,

    /// <summary>The reads of some keys fail with an I/O error.</summary>
    HasBadSectors,

    /// <summary>The reads of some keys, and all scans, meet damage.</summary>
    Rots,
}
