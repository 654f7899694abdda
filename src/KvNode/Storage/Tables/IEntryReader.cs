using KvNode.Storage.Tables;

namespace KvNode.Storage;

/// <summary>
/// Reads the committed rows of an <see cref="IEntryTable"/>, including tombstones and expired values.
/// </summary>
public interface IEntryReader : IDisposable
{
    /// <summary>
    /// An end for scans that leaves out just the <see cref="HiddenKeys"/>. It is not UTF-8, which a user's class need
    /// not accept, so by default there is none.
    /// </summary>
    internal Key? EndOfClientKeys => null;

    /// <summary>
    /// Looks up a batch of keys; <paramref name="found"/> gets each one's entry, or null, at the same index. It is at
    /// least as long as <paramref name="keys"/>.
    /// </summary>
    /// <exception cref="EntryDamagedException">A row is damaged; the others were not necessarily read.</exception>
    void Find(IReadOnlyList<Key> keys, Entry?[] found);

    /// <summary>The rows of a range in the order of their keys, as one consistent snapshot until disposed.</summary>
    /// <param name="from">Included.</param>
    /// <param name="to">Excluded; null = to the end.</param>
    IEntryCursor Scan(Key from, Key? to);

    /// <summary>
    /// Like <see cref="Scan"/>, for a caller that needs neither the values nor their sizes. Any entry may be
    /// <see cref="Entry.WithoutValue"/>, and a key that is written during the scan may show that write.
    /// </summary>
    internal IEntryCursor ScanHeaders(Key from, Key? to) => Scan(from, to);

    /// <summary>
    /// Returns one page of expired values for a sweep, ordered by expiry time and then by key. The values themselves
    /// are not needed, so an entry may be <see cref="Entry.WithoutValue"/>.
    /// </summary>
    /// <param name="after">The last entry of the previous page; null for the first page.</param>
    /// <param name="now">Milliseconds since the Unix epoch. Values that expire at or before it are returned.</param>
    /// <param name="limit">The maximum number of entries.</param>
    IReadOnlyList<Entry> Expired(Entry? after, long now, int limit);

    /// <summary>
    /// Like <see cref="Expired"/>, with the promises on which the node relies. No entry has its value. Each is its
    /// key's row, unless the key is written during the call. Only the last page is short.
    /// </summary>
    /// <param name="onSkipped">Hears of each damaged row that the page leaves out, with a key at or near it.</param>
    internal IReadOnlyList<Entry> ListExpired(Entry? after, long now, int limit, Action<Key, Exception> onSkipped) =>
        ExpiredPages.Read(this, after, now, limit, onSkipped);
}
