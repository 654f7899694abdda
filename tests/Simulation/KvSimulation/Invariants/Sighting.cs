namespace KvSimulation.Invariants;

/// <summary>A version on one node. A confirmation tells nothing more about it.</summary>
/// <param name="Version"><see cref="Version.None"/> = the key has no row.</param>
internal readonly record struct Sighting(Source Source, Version Version)
{
    public Version Tag { get; private init; }

    public Intent? Intent { get; private init; }

    /// <summary>Whether a read may answer "not found" for it: it is no value, may expire, or may be deleted.</summary>
    public bool MayBeAbsent { get; private init; }

    public bool IsConfirmation => Version != Version.None && Tag == Version.None;

    public static Sighting Of(Source source, Entry? entry) => new(source, entry?.Version ?? Version.None)
    {
        Tag = entry?.Tag ?? Version.None,
        Intent = entry?.Intent,
        MayBeAbsent = entry is not { IsTombstone: false, ExpiresAt: null, Intent: null },
    };
}

/// <summary>Where and when a commit or an answer has happened.</summary>
/// <param name="At">In ticks.</param>
/// <param name="Order">Rises with each commit and answer of the run, also within a tick.</param>
/// <param name="Node">Its address.</param>
internal sealed record Source(long At, long Order, string Node)
{
    /// <summary>
    /// The address of the coordinator's node. Null if it counts in no quorum: it is a commit, the answer to a hint or a
    /// repair, or comes from a copy that is not whole.
    /// </summary>
    public string? Asker { get; init; }

    /// <summary>By the node's disk; not null if there is an <see cref="Asker"/>.</summary>
    public Placement? Placement { get; init; }
}

/// <summary>An entry that holds a client's value: under the value's own key, or as a commit in a slot.</summary>
/// <param name="Transaction">The commit's id; null for the value's own entry.</param>
internal readonly record struct Carrier(Key Key, Version Version, Version? Transaction);
