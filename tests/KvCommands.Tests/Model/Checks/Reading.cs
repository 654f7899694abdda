using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Checks;

/// <summary>What a command has read of a ring between two times, and whether the ring's history allows that.</summary>
/// <param name="From">It must hold every write before this time.</param>
/// <param name="Until">It holds no later write, and may lack the values that had expired by then.</param>
internal sealed record Reading(
    ModelRing Ring, IReadOnlyList<string> Keys, IReadOnlyDictionary<string, Held> Entries, DateTimeOffset From,
    DateTimeOffset Until)
{
    public static Reading Of(ModelRing ring, Backup backup) =>
        new(ring, KeysOf(ring, backup.Prefix), backup.Entries, backup.CompleteUntil, backup.Point ?? backup.StoredAt);

    public static List<string> KeysOf(ModelRing ring, string prefix) =>
        [.. ring.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal))];

    /// <summary>A command that writes an entry again may extend its expiry.</summary>
    public static bool Matches(Held? held, string? value, DateTimeOffset? expiresAt, DateTimeOffset now) => held is null
        ? value is null || expiresAt <= now
        : held.Value == value && (expiresAt is null ? held.ExpiresAt is null : held.ExpiresAt >= expiresAt);

    /// <returns>The places in the key's history that it may have seen, the oldest first.</returns>
    public List<int> Candidates(string key)
    {
        var history = Ring.HistoryOf(key);
        return
        [
            .. Enumerable.Range(0, history.Count).Where(index =>
                history[index].At <= Until && (index == history.Count - 1 || history[index + 1].At >= From)
                && Matches(Entries.GetValueOrDefault(key), history[index].Value, history[index].ExpiresAt, Until)),
        ];
    }

    /// <returns>Null if each key is as it was at some moment between the two times.</returns>
    public string? FindWrongValue() =>
        Keys.Union(Entries.Keys).FirstOrDefault(key => Candidates(key).Count == 0) is { } key
            ? $"it has {Show(key)}, which the key never was from {Trace.Show(From)} to {Trace.Show(Until)}"
            : null;

    /// <summary>
    /// A value may stand for several writes. Each key begins at its oldest, and moves on while another key holds a
    /// transaction that it lacks.
    /// </summary>
    /// <returns>Null if it holds each transaction wholly or not at all.</returns>
    public string? FindSplit()
    {
        var candidates = Keys.ToDictionary(key => key, key => new Queue<int>(Candidates(key)));
        var transactions = Keys.Where(key => candidates[key].Count > 0)
            .SelectMany(key => Ring.HistoryOf(key).Index().Where(step => step.Item.Transaction is not null))
            .GroupBy(step => step.Item.Transaction).ToList();
        while (transactions.Find(steps => steps.Any(IsHeld) && !steps.All(IsHeld)) is { } split)
        {
            var (held, lacking) = (split.First(IsHeld).Item, split.First(step => !IsHeld(step)).Item);
            candidates[lacking.Key].Dequeue();
            if (candidates[lacking.Key].Count == 0)
                return $"{Show(held.Key)} is or follows {held}, but {Show(lacking.Key)} precedes {lacking}";
        }

        return null;

        bool IsHeld((int Index, Write Item) step) => candidates[step.Item.Key].Peek() >= step.Index;
    }

    private string Show(string key) => $"{key}={Entries.GetValueOrDefault(key)?.Value ?? "(none)"}";
}
