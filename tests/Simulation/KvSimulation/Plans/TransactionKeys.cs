namespace KvSimulation.Plans;

/// <summary>
/// The keys of transactions, such as <c>tx0/x</c>, and <c>tx-0/x</c> for crowds. A run has several generations of them.
/// </summary>
internal static class TransactionKeys
{
    public const string Prefix = "tx";

    /// <summary>Has increments and expiry changes.</summary>
    public const string Counter = "count";

    /// <summary>Some of its values expire.</summary>
    public const string Brief = "z";

    public const string AccountPrefix = "bank";

    private const string CrowdPrefix = Prefix + "-";

    /// <summary>These have every kind of write.</summary>
    public static IReadOnlyList<string> Mixed { get; } = ["x", "y", Brief];

    /// <summary>Only transactions write these, so no other write can explain a fault away.</summary>
    public static IReadOnlyList<string> Names { get; } = ["name0", "name1"];

    /// <inheritdoc cref="Names"/>
    public static IReadOnlyList<string> Accounts { get; } = ["bank0", "bank1", "bank2"];

    /// <summary>The counters of crowds.</summary>
    public static IReadOnlyList<string> Counters { get; } = [Counter + "0", Counter + "1", Counter + "2"];

    public static bool Contains(string key) => key.StartsWith(Prefix, StringComparison.Ordinal);

    public static bool IsCounter(string key) => Contains(key) && key.Contains(Counter, StringComparison.Ordinal);

    public static bool IsOfCrowd(string key) => key.StartsWith(CrowdPrefix, StringComparison.Ordinal);

    public static bool IsAccount(string key) => Contains(key) && key.Contains(AccountPrefix, StringComparison.Ordinal);

    public static string PrefixOf(int generation) => $"{Prefix}{generation}/";

    public static string CrowdPrefixOf(int generation) => $"{CrowdPrefix}{generation}/";

    /// <summary>The prefix of the key's generation.</summary>
    public static string PrefixOf(string key) => key[..(key.IndexOf('/') + 1)];

    /// <param name="prefix">That of a generation, or a longer one.</param>
    public static IEnumerable<string> Under(string prefix) => Mixed.Concat(Names).Concat(Accounts)
        .Concat(IsOfCrowd(prefix) ? Counters : [Counter])
        .Select(name => PrefixOf(prefix) + name).Where(key => key.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>A balance, and what makes the value unique.</summary>
    public static string ValueOf(long balance, int number) => $"{balance}#{number}";

    /// <summary>An account without a value, or with one from before the run, is empty.</summary>
    public static long BalanceOf(string? value) => value?.Split('#') is [var balance, _] ? long.Parse(balance) : 0;
}
