namespace KvNode.Restore;

/// <summary>What a merging node has found out about the backups of the members that answer.</summary>
/// <param name="Foreign">See <see cref="RestoreRules.WhyForeign"/>.</param>
/// <param name="TooFarApart">See <see cref="RestoreRules.WhyTooFarApart"/>; null once that is accepted.</param>
/// <param name="HasMajority">Any two majorities meet, so nodes with conflicting backups cannot both pass.</param>
internal sealed record BackupCheck(string? Foreign, string? TooFarApart, bool HasMajority)
{
    /// <summary>Nobody has answered yet.</summary>
    public static BackupCheck None { get; } = new(Foreign: null, TooFarApart: null, HasMajority: false);

    /// <summary>What the backups lack; known only once all members have answered.</summary>
    public RestoreLoss? Loss { get; init; }

    public bool IsComplete { get; init; }

    /// <summary>Some backup has transactions, and the ring does not allow them yet.</summary>
    public bool AwaitsLevel { get; init; }

    /// <summary>Several nodes would merge backups with transactions, and the operator has not consented.</summary>
    public bool MaySplitTransactions { get; init; }

    /// <summary>Why the loaded snapshots cannot found the ring, and what to do.</summary>
    public string? SnapshotFault { get; init; }

    /// <summary>
    /// What is wrong with other founders of a ring that has approved its snapshot, and what to do. This node may serve,
    /// but must not merge.
    /// </summary>
    public string? FaultOfOthers { get; init; }

    /// <summary>The <see cref="RestoreRecord.Voters"/> for a snapshot; null without a majority.</summary>
    public IReadOnlyDictionary<string, long>? Voters { get; init; }

    /// <summary>Whether the node's entries may meet those of others, in a quorum or a repair.</summary>
    public bool IsPassed => HasMajority && !AwaitsLevel && Objection is null;

    /// <summary>What keeps this node from serving and merging, and what to do; null if nothing does.</summary>
    public string? Objection => (Foreign, TooFarApart) switch
    {
        ({ } foreign, _) => $"{foreign}. Restore the ring again, from the backups of one ring",
        (_, { } apart) =>
            $"{apart}. Restore the ring again, and replace or leave out the outdated backup. "
            + "To merge it anyway, run 'pbm kv accept-loss --force'",
        _ when MaySplitTransactions =>
            "the backups are of different moments, and their ring used transactions, so the new ring could hold only "
            + "part of one. Found the ring from a snapshot instead, which holds whole transactions. If none ran while "
            + "the backups were taken, or you accept that risk, restart every node without --restore and with "
            + "--allow-split-transactions (in the chart, ring.allowSplitTransactions). "
            + "See docs/operate/node-backups.md",
        _ => SnapshotFault,
    };
}
