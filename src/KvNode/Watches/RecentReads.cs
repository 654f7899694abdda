namespace KvNode.Watches;

/// <summary>
/// What a stream recently told its client. Every replica reports each write, and this keeps the later reports from
/// becoming reads and events. Forgetting only causes repeats.
/// </summary>
internal sealed class RecentReads
{
    private const int Overhead = 160;
    private const int GenerationBytes = 24 * 1024;

    /// <summary>On a saturated ring, the last replica reports a write thousands of writes after the first.</summary>
    private const int BusyGenerationBytes = 1024 * 1024;

    private Dictionary<Key, (Change? Newest, Version? Tag)> _young = [];
    private Dictionary<Key, (Change? Newest, Version? Tag)> _old = [];
    private int _youngBytes;
    private int _oldBytes;

    public int Bytes => _youngBytes + _oldBytes;

    /// <returns>The entry that was read, and its tag if it was live; null = the key is not remembered.</returns>
    public (Change? Newest, Version? Tag)? Of(Key key) =>
        _young.TryGetValue(key, out var read) || _old.TryGetValue(key, out read) ? read : null;

    public bool IsNews(Change change) => change.Supersedes(Of(change.Key)?.Newest);

    /// <param name="isBusy">Whether the stream is following many writes.</param>
    public void Add(Key key, Change? newest, Version? tag, bool isBusy)
    {
        if (_youngBytes >= (isBusy ? BusyGenerationBytes : GenerationBytes))
            Age();
        _youngBytes += _young.ContainsKey(key) ? 0 : key.Utf8.Length + Overhead;
        _young[key] = (newest, tag);
    }

    /// <summary>Forgets the keys that were not added since the last call.</summary>
    public void Age()
    {
        _old = _young;
        _oldBytes = _youngBytes;
        _young = [];
        _youngBytes = 0;
    }
}
