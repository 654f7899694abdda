using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Store;

namespace KvCommands.Tests.Model.Checks;

/// <summary>Judges a revert that has just ended.</summary>
/// <param name="Author">Its name in the ring's history.</param>
internal sealed record RevertCheck(
    ModelRing Ring, string Prefix, Backup Point, string Author, DateTimeOffset StartedAt, DateTimeOffset Now)
{
    private List<string> Keys => Reading.KeysOf(Ring, Prefix);

    /// <returns>Null if each key that nobody else has written meanwhile is as the point has it.</returns>
    public string? FindUnreverted() => Keys.Select(Ring.HistoryOf)
        .Where(history => history.All(write => write.At < StartedAt || write.Author == Author))
        .Select(history => history[^1]).FirstOrDefault(write => !IsAsInPoint(write)) is { } wrong
        ? $"the ring has {wrong}, unlike {Point}"
        : null;

    /// <returns>Null unless it has undone one write of a transaction, while another still stands.</returns>
    public string? FindSplit()
    {
        var undone = Replaced().Where(write => write.Transaction is not null).ToLookup(write => write.Transaction);
        return Keys.Select(key => Ring.HistoryOf(key)[^1])
            .FirstOrDefault(write => undone.Contains(write.Transaction) && !IsAsInPoint(write)) is { } standing
            ? $"it has undone {undone[standing.Transaction].First()}, but left {standing}"
            : null;
    }

    /// <summary>This holds whatever its exit code is.</summary>
    public string? FindTrespass() =>
        Replaced().FirstOrDefault(write => write.ExpiresAt is not null || !Keys.Contains(write.Key)) is { } replaced
            ? $"it has replaced {replaced}"
            : null;

    private IEnumerable<Write> Replaced() =>
        Ring.Replacements.Where(pair => pair.Second.Author == Author).Select(pair => pair.First);

    private bool IsAsInPoint(Write write)
    {
        var saved = Point.Entries.GetValueOrDefault(write.Key);
        return write.Value is null ? saved is null || saved.ExpiresAt <= Now : write.Value == saved?.Value;
    }
}
