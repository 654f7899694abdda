namespace KvNode.Ring;

/// <summary>
/// The preference lists of a layout, computed only as far as somebody has read them. Whole lists cost cubic time in the
/// number of members, and requests need only their first few positions.
/// </summary>
internal sealed class PreferenceLists(RingLayout layout)
{
    /// <summary>Replaced as a whole. Two threads may compute lists at once, and either result is right.</summary>
    private volatile RingMember[][]? _lists;

    /// <summary>The number of positions that are computed.</summary>
    public int Length => _lists?[0].Length ?? 0;

    /// <summary>By partition: at least the first <paramref name="positions"/> members, or all of them.</summary>
    public RingMember[][] Reaching(int positions)
    {
        var members = layout.Members.Length;
        if (_lists is { } lists && lists[0].Length >= Math.Min(positions, members))
            return lists;
        // Each computation starts over, so doubling keeps their sum within a multiple of the last.
        return _lists = layout.Lists(Math.Min(Math.Max(positions, 2 * Length), members));
    }
}
