namespace KvHistory.Watches;

/// <summary>The values that one watcher has after its notices so far.</summary>
public sealed class WatchCopy
{
    private readonly Dictionary<string, RangeItem> _items = [];

    public IEnumerable<string> Keys => _items.Keys;

    public RangeItem? this[string key] => _items.GetValueOrDefault(key);

    public void Apply(WatchNotice notice)
    {
        if (notice.Kind == NoticeKind.Reset)
            _items.Clear();
        else if (notice.Item is { } item)
            _items[notice.Key] = item;
        else if (notice.IsRead)
            _items.Remove(notice.Key);
    }
}
