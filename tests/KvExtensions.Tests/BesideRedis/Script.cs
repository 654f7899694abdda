namespace KvExtensions.Tests.BesideRedis;

/// <summary>Draws what happens to a key: a burst of calls at each tick, or none.</summary>
internal static class Script
{
    private const int Ticks = 12;
    private const int Hour = 3600;

    private static readonly Verb[] Verbs =
        [Verb.Set, Verb.Set, Verb.Set, Verb.Get, Verb.Get, Verb.Refresh, Verb.Remove];

    private static readonly int[] Sizes = [0, 1, 8, 8, 36, 300, 300, 70_000];

    private static readonly Expiry[] Expiries =
    [
        new(null, null, IsDate: false), new(Hour, null, IsDate: false), new(null, Hour, IsDate: true),
        new(null, 3, IsDate: false), new(null, 3, IsDate: true), new(null, -1, IsDate: true),
        new(3, null, IsDate: false), new(3, null, IsDate: false), new(3, Hour, IsDate: true),
        new(3, 7, IsDate: false), new(Hour, 3, IsDate: false),
    ];

    /// <summary>No multiple of it is near the end of a short expiration, where no answer would be wrong.</summary>
    public static TimeSpan Tick { get; } = TimeSpan.FromSeconds(2);

    /// <remarks>Redis stores every unpaired surrogate as U+FFFD, so only one key has any.</remarks>
    public static IReadOnlyList<string> Keys { get; } =
    [
        "", " ", "#", "#marked", "a/b", "../up", "a?b=c&d#e", "%41", "A", "a", "ключ +%", "😀", "nul\0", "line\r\n",
        "lone\ud800surrogate", new string('k', 2000), new string('k', 2000) + "2",
        .. Enumerable.Range(0, 31).Select(number => $"key{number}"),
    ];

    public static List<CacheCall[]> Draw(Random random) =>
        [.. Enumerable.Range(0, Ticks).Select(tick => DrawBurst(random, tick)), [DrawCall(random, Verb.Get)]];

    /// <summary>Most bursts write nothing, so that entries live long enough to be renewed and to expire.</summary>
    private static CacheCall[] DrawBurst(Random random, int tick) => (tick == 0 ? 0 : random.Next(10)) switch
    {
        < 3 => [.. random.GetItems(Verbs, random.Next(1, 7)).Select(verb => DrawCall(random, verb))],
        < 7 => [DrawCall(random, Verb.Get)],
        < 8 => [DrawCall(random, Verb.Refresh)],
        _ => [],
    };

    private static CacheCall DrawCall(Random random, Verb verb)
    {
        var value = new byte[verb == Verb.Set ? Sizes[random.Next(Sizes.Length)] : 0];
        random.NextBytes(value);
        return new(
            verb, IsSynchronous: random.Next(4) == 0, UsesBuffer: random.Next(3) == 0, value,
            Expiries[random.Next(Expiries.Length)]);
    }
}
