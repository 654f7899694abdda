namespace KvNode.Ranges;

/// <summary>
/// Bounds the work for one page of a listing, however many keys are deleted and however large the values are. It
/// always admits one key, so that every page advances.
/// </summary>
/// <param name="maxKeys">Keys to merge, deleted ones included.</param>
/// <param name="maxBytes">Bytes to show, unless a single entry has more.</param>
/// <param name="maxScans">Pages to ask of one node. This bounds the values that it reads and does not send.</param>
internal sealed class ListingBudget(int maxKeys, int maxBytes, int maxScans)
{
    private int _keys;
    private long _bytes;

    /// <summary>True: the page ends at the last admitted key.</summary>
    public bool IsSpent { get; private set; }

    /// <param name="shownBytes">0 for a key that is not shown.</param>
    public bool TryAdmit(int shownBytes)
    {
        IsSpent |= _bytes > 0 && _bytes + shownBytes > maxBytes;
        if (IsSpent)
            return false;
        (_keys, _bytes) = (_keys + 1, _bytes + shownBytes);
        // If no second entry of this size fits, the next one would likely be fetched in vain, and then again.
        IsSpent = _keys >= maxKeys || _bytes + shownBytes > maxBytes;
        return true;
    }

    /// <param name="scans">Pages that the node has sent so far.</param>
    public bool AllowsScanAfter(int scans) => scans < maxScans || _keys == 0;
}
