namespace KvNode.Ranges;

/// <summary>
/// Merges the pages of several nodes by key. The newest entry for a key wins, and is shown if it is live; only shown
/// entries count toward the limit. A key is merged only after every node has reported up to that key.
/// </summary>
/// <remarks>
/// A dead entry matters only where another node has a live one of its key. So nodes leave runs of them out, and are
/// asked again only if such a live entry falls into a run. It costs nothing that they have purged different tombstones.
/// </remarks>
/// <param name="sources">The number of nodes.</param>
/// <param name="limit">The most entries to show, 1 or more.</param>
/// <param name="now">The time at which expiry is judged, in milliseconds since the Unix epoch.</param>
/// <param name="budget">Ends a listing's page early; null for a plain range.</param>
/// <param name="folders">Of each folder, only the first live entry is shown; null = there are none.</param>
internal sealed class RangeMerge(
    int sources, long limit, long now, ListingBudget? budget = null, FolderRule? folders = null)
{
    private readonly MergeSource[] _sources = [.. Enumerable.Range(0, sources).Select(_ => new MergeSource())];

    /// <summary>The last key, if it is dead and names its folder, which as <c>after</c> it would skip.</summary>
    private Key? _deadName;

    /// <summary>The merge stops at a key with an intent until that is found here; null = it ignores intents.</summary>
    public ResolvedIntents? Intents { get; init; }

    /// <summary>How many entries may still be shown.</summary>
    public long Left { get; private set; } = limit;

    /// <summary>All keys up to this one are merged, shown or not.</summary>
    public Key? Last { get; private set; }

    /// <summary>The <c>after</c> of the listing's next page: see <see cref="FolderRule.Behind"/>.</summary>
    public Key? Next { get; private set; }

    /// <summary>True: no node has a further key in the range.</summary>
    public bool HasEnded => Array.TrueForAll(_sources, static source => source.HasEnded);

    /// <summary>True: the range, or the listing's page, is complete.</summary>
    public bool IsDone => Left == 0 || HasEnded || IsOutOfBudget;

    private int KeysAtOnce => (int)Math.Min(Left, Intents!.MaxKeys);

    /// <summary>One page of versions usually lasts for a listing's whole page, so none is fetched ahead.</summary>
    private bool LacksVersions => Array.Exists(_sources, static source => source.OmitsValues && source.IsDry);

    private bool IsOutOfBudget => budget is not null
        && (budget.IsSpent || Array.Exists(_sources, source => source.IsDry && !budget.AllowsScanAfter(source.Pages)));

    /// <summary>
    /// Whether to ask the node in the next round. Nodes run dry at different keys, so to wait until each has would take
    /// a round trip for each.
    /// </summary>
    /// <param name="wasTooSmall">True counts the node as low, however little of its last page is merged.</param>
    public bool WantsPage(int source, bool wasTooSmall = false) => _sources[source] is { HasMore: true } node
        && (wasTooSmall || node.IsLow) && (!node.OmitsValues || LacksVersions)
        && budget?.AllowsScanAfter(node.Pages) != false;

    /// <inheritdoc cref="MergeSource.Next"/>
    public Key? PositionOf(int source) => _sources[source].Next;

    /// <inheritdoc cref="MergeSource.IncludesNext"/>
    public bool IncludesPosition(int source) => _sources[source].IncludesNext;

    /// <inheritdoc cref="MergeSource.Detail"/>
    public int DetailOf(int source) => _sources[source].Detail;

    /// <inheritdoc cref="MergeSource.OmitsValues"/>
    public bool OmitsValues(int source) => _sources[source].OmitsValues;

    /// <summary>Each other node may omit values, until it has omitted one that this node lacks.</summary>
    public void TakeValuesFrom(int source)
    {
        foreach (var other in _sources)
            other.OmitsValues = other != _sources[source];
    }

    public void Add(int source, ScannedPage page) => _sources[source].Add(page);

    /// <summary>Ignores the node until it is taken back, and discards its unmerged entries.</summary>
    public void LeaveOut(int source) => _sources[source].End();

    /// <summary>Waits for a node again that was left out. Its next page must begin after <see cref="Last"/>.</summary>
    public void TakeBack(int source) => _sources[source].Reopen();

    /// <summary>What can be shown now, in the order of the keys.</summary>
    /// <param name="maxBytes">The most bytes to return, unless a single entry has more.</param>
    /// <param name="sizes">Gets the bytes of each entry's value, also if that is left out.</param>
    public List<Entry> Take(int maxBytes, List<int>? sizes = null)
    {
        var shown = new List<Entry>();
        var size = 0L;
        while (Left > 0 && Lowest() is { Head: { } head } holder && Intents?.Lacks(head) != true)
        {
            var isResolved = head.Intent is not null && Intents is not null;
            var (newest, valueSize) = isResolved ? Intents!.InPlaceOf(head) : (head, holder.HeadSize);
            var folder = folders?.FolderOf(newest.Key);
            if (!newest.IsLiveAt(now))
            {
                if (!TryPassDead(newest.Key, isName: newest.Key.Equals(folder)))
                    break;
                continue;
            }

            if (holder.OmitsValues && newest.Value.IsEmpty && folder is null && !isResolved)
            {
                holder.OmitsValues = false;
                holder.Rewind(head.Key, includesKey: true);
                break;
            }

            var entry = folder is null ? newest : newest.WithoutValue();
            var bytes = ScannedPage.SizeOf(entry);
            size += bytes;
            if (RewindThoseThatMayHide(entry.Key) || (size > maxBytes && shown.Count > 0)
                || budget?.TryAdmit(bytes) == false)
                break;
            shown.Add(entry);
            sizes?.Add(valueSize);
            PassShown(entry.Key, folder);
        }

        return shown;
    }

    /// <summary>If <see cref="Intents"/> lacks the next key: that one, and those with intents behind it.</summary>
    public List<Key> KeysToRead() => Lowest()?.Head is { } head && Intents?.Lacks(head) == true
        ? [.. _sources.SelectMany(source => source.KeysWithIntents).Distinct().Order().Take(KeysAtOnce)]
        : [];

    /// <returns>Whether there are any.</returns>
    private bool RewindThoseThatMayHide(Key key)
    {
        var isInDoubt = false;
        foreach (var source in _sources)
        {
            if (!source.MayHide(key))
                continue;
            source.Rewind(key, includesKey: true);
            isInDoubt = true;
        }

        return isInDoubt;
    }

    private bool TryPassDead(Key key, bool isName)
    {
        // An earlier name is safe by now: this key lies behind its folder.
        var next = isName ? _deadName ?? Next : key;
        // The budget cannot end a page that has nowhere to go on.
        if (next is not null && budget?.TryAdmit(0) == false)
            return false;
        Last = key;
        Next = next;
        _deadName = isName ? key : null;
        foreach (var source in _sources)
            source.StepOver(key);
        return true;
    }

    private void PassShown(Key key, Key? folder)
    {
        var last = folder is null ? key : FolderRule.LastIn(folder);
        Last = last;
        Next = folder ?? key;
        _deadName = null;
        Left--;
        foreach (var source in _sources)
            source.SkipPast(last);
    }

    /// <summary>The node with the newest entry of the lowest key; null when one is dry, or all have ended.</summary>
    private MergeSource? Lowest()
    {
        MergeSource? holder = null;
        Entry? lowest = null;
        foreach (var source in _sources)
        {
            if (source.Head is not { } head)
            {
                if (source.HasEnded)
                    continue;
                return null;
            }

            var order = lowest is null ? -1 : head.Key.CompareTo(lowest.Key);
            if (order < 0 || (order == 0 && source.Supersedes(holder!)))
                (holder, lowest) = (source, head);
        }

        return holder;
    }
}
