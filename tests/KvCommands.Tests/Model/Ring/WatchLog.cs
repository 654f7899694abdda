namespace KvCommands.Tests.Model.Ring;

/// <summary>The keys that have changed or got an intent, in order, from which watches read and resume.</summary>
internal sealed class WatchLog
{
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(60);

    private readonly List<string> _keys = [];
    private DateTimeOffset _polledAt;

    /// <summary>Positions of another epoch cannot be resumed.</summary>
    public int Epoch { get; private set; }

    public int End => _keys.Count;

    public void Add(string key) => _keys.Add(key);

    /// <summary>As a change of members, or a restart of all nodes.</summary>
    public void Lose() => Epoch++;

    public string PositionOf(int cursor) => $"{Epoch}-{cursor}";

    /// <returns>The position's cursor; null if it cannot be resumed.</returns>
    public int? Resume(string? position, DateTimeOffset now)
    {
        if (now - _polledAt > Linger)
            Lose();
        _polledAt = now;
        return position?.Split('-') is [var epoch, var cursor] && epoch == $"{Epoch}" ? int.Parse(cursor) : null;
    }

    public List<string> Poll(int cursor, DateTimeOffset now)
    {
        _polledAt = now;
        return _keys[cursor..];
    }
}
