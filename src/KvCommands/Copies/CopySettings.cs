using KvCommands.Snapshots;

namespace KvCommands.Copies;

/// <summary>What the user has chosen for a copy.</summary>
internal sealed record CopySettings(ExistingKeys Existing = ExistingKeys.Refuse)
{
    /// <summary>How long to try without an answer.</summary>
    public TimeSpan Timeout { get; init; } = BulkCommand.DefaultTimeout;

    /// <summary>How long to wait while a ring has no view to spare.</summary>
    public TimeSpan ViewTimeout { get; init; } = WholeListing.DefaultTimeout;

    /// <summary>The user vouches that no node of the destination that is silent at the start will wake up.</summary>
    public bool AssumeStopped { get; init; }

    /// <summary>The destination may have keys, and those that differ from the source are reported.</summary>
    public bool Resume { get; init; }

    /// <summary>It is meant that only one of the prefixes ends in a slash.</summary>
    public bool AllowUnevenSlash { get; init; }

    /// <summary>Prints the lines of a dry run; null for a real run.</summary>
    public Action<IEnumerable<string>>? DryRunOutput { get; init; }
}

/// <summary>The source or the destination of a copy. Without <c>--to-url</c>, the two share their client.</summary>
internal sealed record CopyEnd(KvClient Client, RingProbe Probe, string Prefix);
