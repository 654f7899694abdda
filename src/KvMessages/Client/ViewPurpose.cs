namespace KvMessages.Client;

/// <summary>
/// What a view is for. The number is how many places it may take beyond <see cref="ViewRequest.MaxOnKey"/> and
/// <see cref="ViewRequest.MaxOpen"/>. So exports cannot block a follower, and neither can block a save.
/// </summary>
internal enum ViewPurpose
{
    /// <summary>An export, a copy, or any other listing. It may wait for its reader for ever.</summary>
    Listing = 0,

    /// <summary>A follower's point. It finds room beside that follower's save, and one more save.</summary>
    Cut = 3,

    /// <summary>The save of a snapshot, or its restore.</summary>
    Save = 4,
}
