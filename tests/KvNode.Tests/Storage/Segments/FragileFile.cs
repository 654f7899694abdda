namespace KvNode.Tests.Storage.Segments;

/// <summary>A file as the operating system's cache has it, and as the disk does.</summary>
internal sealed class FragileFile
{
    private const int Sector = 512;

    private readonly SortedSet<int> _dirty = [];
    private byte[] _cached = [];
    private byte[] _stored = [];

    /// <summary>What a read returns. A change to it is damage.</summary>
    public byte[] Bytes => _cached;

    public void Write(ReadOnlySpan<byte> bytes, int offset)
    {
        if (bytes.IsEmpty)
            return;
        Array.Resize(ref _cached, Math.Max(_cached.Length, offset + bytes.Length));
        bytes.CopyTo(_cached.AsSpan(offset));
        for (var sector = offset / Sector; sector * Sector < offset + bytes.Length; sector++)
            _dirty.Add(sector);
    }

    public void Truncate(int length) => Array.Resize(ref _cached, length);

    public void Sync() => Store(_cached.Length, static () => true);

    /// <summary>As on Linux, the sectors that were not written count as clean, and stay in the cache or not.</summary>
    public void FailSync(Random chance)
    {
        StoreSome(chance);
        if (chance.Next(3) == 0)
            _cached = [.. _stored];
    }

    public void LosePower(Random chance)
    {
        StoreSome(chance);
        _cached = [.. _stored];
    }

    public FragileFile Copy() => new() { _cached = [.. _cached], _stored = [.. _cached] };

    /// <summary>Nearly all or nearly none, as often as about half.</summary>
    private void StoreSome(Random chance)
    {
        var share = chance.GetItems([0, 0.5, 0.95, 1], 1)[0];
        Store(chance.Next(2) == 0 ? _stored.Length : _cached.Length, () => chance.NextDouble() < share);
    }

    private void Store(int length, Func<bool> isStored)
    {
        Array.Resize(ref _stored, length);
        var end = Math.Min(length, _cached.Length);
        foreach (var start in _dirty.Select(sector => sector * Sector).Where(start => start < end && isStored()))
            _cached.AsSpan(start, Math.Min(Sector, end - start)).CopyTo(_stored.AsSpan(start));
        _dirty.Clear();
    }
}
