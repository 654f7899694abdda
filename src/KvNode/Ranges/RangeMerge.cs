using KvMessages;
using KvMessages.Replica;

namespace KvNode.Ranges;

/// <summary>
/// Merges the pages of several nodes by key. The newest entry for a key wins, and is shown if it is live; only shown
/// entries count toward the limit. A key is merged only after every node has reported up to that key.
/// </summary>
/// <param name="sources">The number of nodes.</param>
/// <param name="limit">The most entries to show, 1 or more.</param>
/// <param name="now">The time at which expiry is judged, in milliseconds since the Unix epoch.</param>
/// <param name="budget">Ends a listing's page early; null for a plain range.</param>
internal sealed class RangeMerge(int sources, long limit, long now, ListingBudget? budget = null)
{
    private readonly Source[] _sources = [.. Enumerable.Range(0, sources).Select(_ => new Source())];

    /// <summary>How many entries may still be shown.</summary>
    public long Left { get; private set; } = limit;

    /// <summary>The last key merged, shown or not.</summary>
    public Key? Last { get; private set; }

    /// <summary>True: no node has a further key in the range.</summary>
    public bool HasEnded => Array.TrueForAll(_sources, static source => source.HasEnded);

    /// <summary>True: the range, or the listing's page, is complete.</summary>
    public bool IsDone => Left == 0 || HasEnded || IsOutOfBudget;

    private bool IsOutOfBudget => budget is not null
        && (budget.IsSpent || Array.Exists(_sources, source => source.IsDry && !budget.AllowsScanAfter(source.Pages)));

    /// <summary>
    /// Whether to ask the node in the next round. Nodes run dry at different keys, so to wait until each has would take
    /// a round trip for each.
    /// </summary>
    /// <param name="wasTooSmall">True counts the node as low, however little of its last page is merged.</param>
    public bool WantsPage(int source, bool wasTooSmall = false) => _sources[source] is { HasMore: true } node
        && (wasTooSmall || node.IsLow) && budget?.AllowsScanAfter(node.Pages) != false;

    /// <summary>The node's next page begins after this key; null = its first one is still to come.</summary>
    public Key? PositionOf(int source) => _sources[source].Next;

    public void Add(int source, ScannedPage page) => _sources[source].Add(page);

    /// <summary>Ignores the node from now on, and discards its unmerged entries.</summary>
    public void LeaveOut(int source) => _sources[source].End();

    /// <summary>What can be shown now, in the order of the keys.</summary>
    /// <param name="maxBytes">The most bytes to return, unless a single entry has more.</param>
    public List<Entry> Take(int maxBytes)
    {
        var shown = new List<Entry>();
        var size = 0L;
        while (Left > 0 && Lowest() is { } entry)
        {
            var isShown = entry.IsLiveAt(now);
            var bytes = isShown ? ScannedPage.SizeOf(entry) : 0;
            size += bytes;
            if (size > maxBytes && shown.Count > 0 && isShown)
                break;
            if (budget?.TryAdmit(bytes) == false)
                break;
            Last = entry.Key;
            foreach (var source in _sources)
                source.StepOver(entry.Key);
            if (!isShown)
                continue;
            shown.Add(entry);
            Left--;
        }

        return shown;
    }

    /// <summary>The newest entry of the lowest key; null when a node is dry, or all have ended.</summary>
    private Entry? Lowest()
    {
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
            if (order < 0 || (order == 0 && head.Supersedes(lowest)))
                lowest = head;
        }

        return lowest;
    }

    private sealed class Source
    {
        private IReadOnlyList<Entry> _page = [];
        private int _at;
        private bool _isLastPage;

        public Key? Next { get; private set; }

        public Entry? Head => _at < _page.Count ? _page[_at] : null;

        public bool HasEnded => _isLastPage && _at == _page.Count;

        public bool IsDry => Head is null && !HasEnded;

        /// <summary>Half of the bytes are merged. Refilled only then, a source holds at most two pages.</summary>
        public bool IsLow =>
            IsDry || _page.Skip(_at).Sum(ScannedPage.SizeOf) <= _page.Take(_at).Sum(ScannedPage.SizeOf);

        public bool HasMore => !_isLastPage;

        public int Pages { get; private set; }

        public void Add(ScannedPage page)
        {
            _page = IsDry ? page.Entries : [.. _page.Skip(_at), .. page.Entries];
            (_at, Next, _isLastPage, Pages) = (0, page.Next, page.Next is null, Pages + 1);
        }

        public void End() => (_page, _at, _isLastPage) = ([], 0, true);

        public void StepOver(Key key)
        {
            if (Head?.Key.Equals(key) == true)
                _at++;
        }
    }
}
