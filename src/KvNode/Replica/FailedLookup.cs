namespace KvNode.Replica;

/// <summary>
/// The key whose lookup has failed last. The next probe reads that key, since any other might be answered from memory
/// while the disk fails. Thread-safe.
/// </summary>
internal sealed class FailedLookup
{
    private Key? _key;

    public void Note(Key key) => Volatile.Write(ref _key, key);

    /// <returns>Null if no lookup has failed since the last call.</returns>
    public Key? Take() => Interlocked.Exchange(ref _key, null);
}
