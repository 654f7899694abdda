namespace KvHistory.Watches;

/// <summary>
/// A watcher never sees a key go back, even across resumes and resets. The reads of one connection overlap in time, so
/// linearizability alone would let them come in any order.
/// </summary>
public static class WatchOrder
{
    /// <summary>One for each event that is older than one before it; none when all is well.</summary>
    /// <param name="reads">From <see cref="WatchReads"/>, in its order.</param>
    /// <param name="operations">Operations of all keys.</param>
    public static IReadOnlyList<string> Objections(IEnumerable<Operation> reads, IEnumerable<Operation> operations)
    {
        var writes = operations.Where(operation => operation.MayApply).ToLookup(write => write.Key);
        return [.. reads.Where(read => read.Status != WatchReads.FromCopy)
            .GroupBy(read => (read.Client, read.Key))
            .SelectMany(own => OfKey(own, writes[own.Key.Key]))];
    }

    private static IEnumerable<string> OfKey(IEnumerable<Operation> reads, IEnumerable<Operation> writes)
    {
        Operation? value = null;
        Operation? deletion = null;
        foreach (var read in reads)
        {
            if (read.Value is not null)
            {
                if (read.Version < value?.Version || (read.Version == value?.Version && deletion is not null))
                    yield return $"a watcher got {read} after {deletion ?? value}";
                value = read;
                deletion = null;
            }
            else if (value is not null && !read.MayMiss(value))
            {
                if (!writes.Any(write => !read.Precedes(write) && read.MayMiss(write) && write.MayBeNewerThan(value)))
                    yield return $"a watcher got {read}, but nothing has deleted {value}";
                deletion = read;
            }
        }
    }
}
