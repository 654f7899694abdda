using KvHttp.Logging;

namespace KvHttp.Transactions;

/// <summary>
/// Remembers who has opened or renewed a view through this node, to name the largest holder when another view is
/// refused. The ring's list of views names no client. Thread-safe.
/// </summary>
internal sealed class ViewHolders(TimeProvider time, ILogger log)
{
    private const string Full = "full";

    private readonly Lock _lock = new();
    private readonly Dictionary<Version, (string Client, long At)> _holders = [];
    private readonly LoggedCounter _refusals = new(time, Full);

    public void Observe(string client, ViewRequest request, ClientReply reply)
    {
        lock (_lock)
        {
            if (reply is ViewOpen open)
                Add(open.Id, client);
            else if (request is CloseView close && reply is ViewClosed)
                _holders.Remove(close.Id);
            else if (reply is Unavailable { Views: { } views } && _refusals.Add(Full) is { } count)
                Log(client, views, count);
        }
    }

    /// <summary>A view may also expire, or be closed through another node.</summary>
    private void Add(Version view, string client)
    {
        foreach (var (old, _) in _holders.Where(one => time.GetElapsedTime(one.Value.At) > ViewRequest.Lifetime))
            _holders.Remove(old);
        _holders[view] = (client, time.GetTimestamp());
    }

    private void Log(string client, IReadOnlyList<Version> views, long count)
    {
        var known = views.Where(_holders.ContainsKey).CountBy(view => _holders[view].Client).ToList();
        if (known.Count > 0 && known.MaxBy(one => one.Value) is var (holder, held))
            HttpLog.AtViewLimit(log, client, count, views.Count, holder, held);
        else
            HttpLog.AtViewLimitOfOthers(log, client, count, views.Count);
    }
}
