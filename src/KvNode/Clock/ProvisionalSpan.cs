namespace KvNode.Clock;

/// <summary>
/// Provisional versions that a node stamped before it heard from a peer. They lie just above all versions that it knew,
/// and have odd counters. Restamping gives each the even counter below, so it cannot collide with another span.
/// </summary>
/// <param name="From">The milliseconds of the first version.</param>
/// <param name="To">The exclusive end, in milliseconds.</param>
/// <param name="Shift">Milliseconds from a version to the time at which it was made.</param>
internal sealed record ProvisionalSpan(long From, long To, long Shift, ProvisionalStage Stage)
{
    /// <summary>The <see cref="To"/> of a span that is still in use.</summary>
    public const long NoEnd = long.MaxValue;

    /// <summary>Milliseconds by which the wall clock was behind when it set the expiries of this span.</summary>
    public long Lag { get; init; }

    /// <summary>False if an earlier release began it, which could end a span and leave it open in the file.</summary>
    public bool SavesEnd { get; init; }

    public bool MayHaveEnded => Stage == ProvisionalStage.Open && !SavesEnd;

    public bool Has(Version version) =>
        version.Milliseconds >= From && version.Milliseconds < To && int.IsOddInteger(version.Counter);

    /// <summary>The version with the time at which it was made.</summary>
    public Version Timed(Version version) =>
        Version.Of(version.Milliseconds + Shift, version.Counter - 1, version.Node);

    /// <summary>The entry as it would be if the node had known the time.</summary>
    public Entry Timed(Entry entry)
    {
        if (entry.Intent is { } intent)
            return Timed(entry.WithoutIntent()).WithIntent(intent);
        var first = entry.ExpiresAt is { } expiry
            ? Entry.Put(entry.Key, entry.Tag, entry.Value, Math.Min(expiry, long.MaxValue - Lag) + Lag)
            : entry;
        return entry.IsLifted ? first.Lift(Timed(entry.Version)) : first.Restamp(Timed(entry.Version));
    }
}

/// <summary>What has become of a <see cref="ProvisionalSpan"/>.</summary>
internal enum ProvisionalStage
{
    /// <summary>No peer has answered yet, so the shift rests on the local wall clock.</summary>
    Open,

    /// <summary>The ring's time is known. From now on the shift stays the same, whatever happens.</summary>
    Settled,

    /// <summary>All entries are restamped; hints may still have provisional versions.</summary>
    Done,
}
