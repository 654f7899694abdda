namespace KvBench.Clients;

/// <param name="Failure">What went wrong; null if the store did all that was asked.</param>
/// <param name="IsRefusal">The store has refused the request, and done nothing.</param>
internal sealed record Answer(string? Failure, bool IsRefusal = false)
{
    public static readonly Answer Success = new(Failure: null);

    /// <summary>A key no longer has the version that the write names.</summary>
    public static readonly Answer Conflict = new("a key has changed");

    public static readonly Answer NoValue = new("the key has no value");

    public static readonly Answer NoAccount = new("an account is missing");

    /// <summary>The node does not understand <see cref="AddToAccounts"/>.</summary>
    public static readonly Answer NoAdd = new("this build has no add in transactions");

    /// <summary>A paced load had no free connection for the request, or no time to send it.</summary>
    public static readonly Answer NotSent = new("not sent");

    public bool IsSuccess => Failure is null;

    /// <summary>The caller has stopped trying since its turn is over, which is no failure of the store.</summary>
    public bool IsAbandoned { get; init; }

    /// <summary>What <see cref="ReadAccounts"/> has found, in the order of its keys.</summary>
    public IReadOnlyList<Account> Accounts { get; init; } = [];

    /// <summary>What <see cref="ListEntries"/> has found.</summary>
    public IReadOnlyList<ListedEntry> Entries { get; init; } = [];

    /// <summary>The key after which the listing goes on; null if it has ended.</summary>
    public string? Next { get; init; }

    /// <summary>The version that <see cref="PutIfVersion"/> has written.</summary>
    public long Version { get; init; }

    /// <summary>How many attempts before this answer ended in a <see cref="Conflict"/>.</summary>
    public int Conflicts { get; init; }
}
