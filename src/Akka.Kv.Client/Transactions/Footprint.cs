namespace Akka.Kv.Client.Transactions;

/// <summary>What one call of a transaction's function has read and written, and the requests that follow.</summary>
internal sealed class Footprint
{
    private readonly HashSet<string> _touched = new(StringComparer.Ordinal);

    /// <summary>The keys of reads that wait for their turn. The next request takes them along.</summary>
    private readonly HashSet<string> _asked = new(StringComparer.Ordinal);

    /// <summary>Null for a key that had no value.</summary>
    private readonly Dictionary<string, KvEntry?> _read = new(StringComparer.Ordinal);

    private readonly Dictionary<string, KvOperation> _written = new(StringComparer.Ordinal);

    /// <summary>Notes that a read has begun.</summary>
    /// <returns>For each key, its last write so far, if any.</returns>
    public KvOperation?[] Ask(string[] keys)
    {
        Touch(keys);
        _asked.UnionWith(keys.Where(key => !_written.ContainsKey(key)));
        return [.. keys.Select(key => _written.GetValueOrDefault(key))];
    }

    public void Write(KvOperation write)
    {
        Touch([write.Key]);
        _written[write.Key] = write;
    }

    /// <summary>Gets of the unknown keys, and checks of the known ones. It is empty if these keys are known.</summary>
    public List<KvOperation> Fetch(IEnumerable<string> keys)
    {
        List<string> unknown = [.. keys.Where(key => !_read.ContainsKey(key))];
        if (unknown.Count == 0)
            return [];
        List<KvOperation> request =
        [
            .. unknown.Union(_asked).Where(key => !_read.ContainsKey(key)).Select(key => KvOperation.Get(key)),
            .. _read.Keys.Select(CheckOf),
        ];
        _asked.Clear();
        return request;
    }

    public void Learn(List<KvOperation> request, IReadOnlyList<KvResult> results)
    {
        for (var index = 0; index < request.Count; index++)
        {
            if (request[index].IsGet)
                _read.Add(request[index].Key, results[index].Entry);
        }
    }

    /// <summary>A copy, since the function may change the value's array.</summary>
    /// <param name="write">What <see cref="Ask"/> has returned for the key.</param>
    public KvEntry? EntryOf(string key, KvOperation? write)
    {
        if (write is not null)
            return write.IsPut ? new(key, write.Value.ToArray(), version: default) : null;
        return _read[key] is { } entry ? new(key, [.. entry.Value], entry.Version, entry.ExpiresAt) : null;
    }

    /// <summary>The writes, on the condition that all that was read is unchanged. It is empty without writes.</summary>
    public List<KvOperation> Commit() => _written.Count == 0
        ? []
        : [.. _written.Values.Select(Conditional), .. _read.Keys.Except(_written.Keys).Select(CheckOf)];

    private KvOperation CheckOf(string key) => KvOperation.Check(key, KvCondition.Unchanged(_read[key]));

    private KvOperation Conditional(KvOperation write)
    {
        if (!_read.TryGetValue(write.Key, out var entry))
            return write;
        return write.IsPut
            ? KvOperation.Put(write.Key, write.Value, write.Lifetime, KvCondition.Unchanged(entry))
            : KvOperation.Delete(write.Key, KvCondition.Unchanged(entry));
    }

    private void Touch(string[] keys)
    {
        var count = _touched.Count + keys.Distinct().Count(key => !_touched.Contains(key));
        if (count > TransactionCheck.MaxOperations)
        {
            throw new InvalidOperationException(
                $"The transaction would read or write {count} keys; the limit is {TransactionCheck.MaxOperations}. "
                + "Split it into several.");
        }

        _touched.UnionWith(keys);
    }
}
