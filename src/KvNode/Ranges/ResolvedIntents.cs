namespace KvNode.Ranges;

/// <summary>
/// The results of quorum reads for a range's next keys with an intent. A scan cannot resolve those, since it repairs
/// nothing: its newest entry may hide a committed intent that a majority still holds.
/// </summary>
/// <param name="keysOnly">Whether the range shows no values.</param>
internal sealed class ResolvedIntents(bool keysOnly)
{
    /// <summary>The usual <see cref="MaxKeys"/>.</summary>
    public const int AtOnce = NodeLimits.DefaultResolvedIntents;

    private Dictionary<Key, Entry?> _read = [];

    /// <inheritdoc cref="NodeLimits.ResolvedIntents"/>
    public int MaxKeys { get; init; } = AtOnce;

    public bool Lacks(Entry newest) => newest.Intent is not null && !_read.ContainsKey(newest.Key);

    /// <summary>Takes the place of the last results.</summary>
    public void Set(IReadOnlyList<Key> keys, IReadOnlyList<Entry?> entries) => _read = keys.Zip(entries).ToDictionary();

    /// <returns>What to show for an entry with an intent, and the bytes of its value.</returns>
    public (Entry Entry, int Size) InPlaceOf(Entry withIntent) => _read[withIntent.Key] is { } read
        ? (keysOnly ? read.WithoutValue() : read, read.Value.Length)
        : (withIntent.Expire(), 0);
}
