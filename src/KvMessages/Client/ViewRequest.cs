namespace KvMessages.Client;

/// <summary>
/// Opens, renews or closes a view: a cut between transactions, through which a prefix can be listed. Besides its own
/// replies it may get <see cref="Unavailable"/> or <see cref="NotEnoughReplicas"/>. Each may be repeated.
/// </summary>
internal closed record ViewRequest(TimeSpan Timeout) : ClientRequest(HiddenKeys.Views, default, Timeout)
{
    /// <summary>
    /// How many views of one <see cref="ViewRank"/> may cover a key, since each costs a transaction an image of it.
    /// Opening another is <see cref="Unavailable"/>, unless its <see cref="ViewPurpose"/> has further places.
    /// </summary>
    public const int MaxOnKey = 4;

    /// <summary>For each <see cref="ViewRank"/>, since every transaction that writes reads their list.</summary>
    public const int MaxOpen = 64;

    /// <summary>After this long without a renewal, any node may close a view.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);
}

/// <summary>Gets <see cref="ViewOpen"/> or <see cref="ViewNotNeeded"/>.</summary>
internal sealed record OpenView(KeyPrefix Prefix, TimeSpan Timeout) : ViewRequest(Timeout)
{
    public ViewRank Rank { get; init; }

    public ViewPurpose Purpose { get; init; }
}

/// <summary>Gets <see cref="ViewOpen"/>, <see cref="ViewClosed"/> or <see cref="ViewForbidden"/>.</summary>
/// <param name="MayRead">Is asked about the view's prefix, on any thread.</param>
internal sealed record RenewView(Version Id, Func<KeyPrefix, bool> MayRead, TimeSpan Timeout) : ViewRequest(Timeout);

/// <summary>Gets <see cref="ViewClosed"/>, also if the view was not open, or <see cref="ViewForbidden"/>.</summary>
/// <param name="MayRead">Is asked about the view's prefix, on any thread.</param>
internal sealed record CloseView(Version Id, Func<KeyPrefix, bool> MayRead, TimeSpan Timeout) : ViewRequest(Timeout);

internal sealed record ViewOpen(Version Id) : ClientReply(0, 0);

/// <summary>The view is closed, or has never been open.</summary>
internal record ViewClosed() : ClientReply(0, 0);

/// <summary>A transaction has gone on without the view, so no further page can be read through it.</summary>
internal sealed record ViewVetoed : ViewClosed;

/// <summary>When the request began, the ring had never written a transaction.</summary>
internal sealed record ViewNotNeeded() : ClientReply(0, 0);

/// <summary>The caller may not read the view's prefix. Nothing has changed.</summary>
internal sealed record ViewForbidden() : ClientReply(0, 0);

/// <summary>The listing's prefix does not begin with the view's.</summary>
internal sealed record OutsideView() : ClientReply(0, 0);
