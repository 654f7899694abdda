using System.Security.Cryptography;

namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Counts a changing set of keys in bounded memory, by distinct sampling: it holds the hashes of the keys, and drops
/// half of all possible hashes whenever it is full. So a large count is an estimate, good to about 1 %.
/// </summary>
internal sealed class KeyCounter
{
    private const int Capacity = 1 << 18;

    private readonly HashSet<ulong> _hashes = [];

    /// <summary>Each hash stands for two to this power of keys.</summary>
    private int _halvings;

    public long Count => (long)_hashes.Count << _halvings;

    public void Add(string key)
    {
        var hash = HashOf(key);
        if (!IsSampled(hash) || !_hashes.Add(hash) || _hashes.Count <= Capacity)
            return;
        _halvings++;
        _hashes.RemoveWhere(held => !IsSampled(held));
    }

    public void Remove(string key) => _hashes.Remove(HashOf(key));

    private static ulong HashOf(string key) => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes(key)));

    private bool IsSampled(ulong hash) => hash <= ulong.MaxValue >> _halvings;
}
