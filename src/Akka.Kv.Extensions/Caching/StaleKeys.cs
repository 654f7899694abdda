namespace Akka.Kv.Extensions.Caching;

/// <summary>The keys whose entries this process could neither replace nor remove, and must not serve.</summary>
/// <remarks>
/// It hides them instead of removing them later, which could hit another instance's newer value. Two generations bound
/// the memory during a long outage.
/// </remarks>
internal sealed class StaleKeys
{
    private const int Generation = 10_000;

    private readonly Lock _gate = new();

    // With the WriteId that the first read has found.
    private Dictionary<string, ulong?> _recent = [];
    private Dictionary<string, ulong?> _older = [];

    public void Add(string key)
    {
        lock (_gate)
            Remember(key, writeId: null);
    }

    public void Remove(string key)
    {
        lock (_gate)
            _ = TryTake(key, out _);
    }

    /// <summary>A key is stale until a read finds it empty, or finds another entry than the first read did.</summary>
    /// <param name="found">What a read has found.</param>
    public bool Hides(string key, CacheRecord? found)
    {
        lock (_gate)
        {
            if (!TryTake(key, out var first) || found is null || (first ?? found.SetId) != found.SetId)
                return false;
            Remember(key, found.SetId);
            return true;
        }
    }

    private bool TryTake(string key, out ulong? writeId) =>
        _recent.Remove(key, out writeId) || _older.Remove(key, out writeId);

    private void Remember(string key, ulong? writeId)
    {
        _older.Remove(key);
        if (_recent.Count >= Generation)
        {
            _older = _recent;
            _recent = new();
        }

        _recent[key] = writeId;
    }
}
