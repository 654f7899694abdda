using System.Net;
using Akka.Kv.Client.Transport.Calls;

namespace KvCommands.Bulk.Import;

/// <summary>Consecutive records of an input, which are written together.</summary>
/// <remarks>
/// A put whose outcome is unknown is repeated until it is acknowledged. Applying it twice stores the same value, but a
/// node that hung may apply its copy at any time. So <see cref="Importer"/> sends no later line for that key.
/// </remarks>
/// <param name="time">Tells ring time.</param>
internal sealed class ImportBatch(ImportSettings settings, TimeProvider time)
{
    private const int MaxRecords = 1024;
    private const int MaxSize = 4 << 20;

    /// <summary>The lines for each key. Only the one that wins is sent, and the next if the ring refuses it.</summary>
    private readonly Dictionary<string, List<Item>> _lines = new(StringComparer.Ordinal);

    private readonly Dictionary<string, KvException> _unknown = new(StringComparer.Ordinal);

    /// <summary>The entries whose keys had a value, although none was expected.</summary>
    private readonly Dictionary<string, Item> _present = new(StringComparer.Ordinal);

    private int _records;
    private long _size;

    public Tally Tally { get; } = new();

    /// <summary>The good lines under the prefix, in the order of the input.</summary>
    public List<Item> Entries { get; } = [];

    /// <summary>The lines whose values the ring has refused as too large.</summary>
    public List<Item> Refused { get; } = [];

    /// <summary>The keys for which a node may still hold a put that would undo a later write or delete.</summary>
    public HashSet<string> InDoubt { get; } = new(StringComparer.Ordinal);

    /// <summary>With <see cref="ImportSettings.ExpectsNoKeys"/>: the keys that a client has written first.</summary>
    public List<string> Taken { get; } = [];

    /// <summary>With <see cref="ImportSettings.ExpectsNoKeys"/>: the keys that count as written.</summary>
    public List<(string Key, KvVersion Version)> Created { get; } = [];

    public IEnumerable<string> Keys => _lines.Keys;

    public bool HasEntries => _lines.Count > 0;

    public bool IsFull => _records >= MaxRecords || _size >= MaxSize;

    /// <summary>A jump of the clocks has expired the key's value. The ring takes the put within a minute.</summary>
    public static bool IsDelayed(KvResult result) =>
        result.Error is KvUnavailableException { ProblemType: "expired-early" };

    public void Add(Item item)
    {
        _records++;
        if (item.Problem is not null)
        {
            Tally.Bad++;
        }
        else if (!item.Key.StartsWith(settings.Prefix, StringComparison.Ordinal))
        {
            Tally.OtherPrefix++;
        }
        else
        {
            _size += item.Value.Length;
            Entries.Add(item);
            if (!_lines.TryAdd(item.Key, [item]))
                _lines[item.Key].Add(item);
        }
    }

    /// <returns>The first line for one of these keys; null if there is none.</returns>
    public Item? FirstLineFor(HashSet<string> keys) =>
        keys.Count == 0 ? null : _lines.Values.FirstOrDefault(lines => keys.Contains(lines[0].Key))?[0];

    public bool SharesKeyWith(ImportBatch other) => _lines.Keys.Any(other._lines.ContainsKey);

    /// <exception cref="KvException">Some of the entries may not be written.</exception>
    public async Task WriteAsync(KvClient client)
    {
        if (settings is { Compares: true, KeepsValues: false })
            await SkipUnchangedAsync(client);
        await PutAllAsync(client);
        // An earlier attempt or run may have stored the value.
        await foreach (var found in CurrentValues.ReadAsync(client, [.. _present.Keys]))
        {
            if (!Differences.Holds(found, _present[found.Key]) || !_present.Remove(found.Key))
                continue;
            Tally.Written++;
            Created.Add((found.Key, found.Version));
        }

        // Such a value may have expired since it refused the put.
        var now = time.GetUtcNow();
        Taken.AddRange(_present.Values.Where(item => !item.IsExpiredAt(now)).Select(item => item.Key));
        Tally.Expired += _present.Count - Taken.Count;
        Tally.Taken += Taken.Count;
    }

    private async Task SkipUnchangedAsync(KvClient client)
    {
        var lasting = _lines.Where(lines => lines.Value is [{ ExpiresAt: null }]).Select(lines => lines.Key);
        await foreach (var found in CurrentValues.ReadAsync(client, [.. lasting]))
        {
            if (Differences.Between(_lines[found.Key][0], found) != Difference.None)
                continue;
            _lines[found.Key].Clear();
            Tally.Unchanged++;
        }
    }

    private async Task PutAllAsync(KvClient client)
    {
        var answeredAt = time.GetTimestamp();
        var unanswered = 0;
        for (var open = _lines.Values.ToList(); ;)
        {
            var now = time.GetUtcNow();
            foreach (var lines in open)
                Tally.Expired += lines.RemoveAll(item => item.IsExpiredAt(now));
            open.RemoveAll(lines => lines.Count == 0);
            if (open.Count == 0)
                return;

            var results = await client.BatchAsync(open.Select(lines => Put(lines[Winner(lines)])));
            foreach (var (lines, result) in open.Zip(results))
                Settle(lines, result);
            var failure = results.FirstOrDefault(IsFatal);
            unanswered++;
            if (results.Any(result => result.Outcome != KvOutcome.Unknown))
            {
                answeredAt = time.GetTimestamp();
                unanswered = 0;
            }

            // The first round may have spent all that time on refusals.
            if (failure is not null || (unanswered > 1 && time.GetElapsedTime(answeredAt) >= settings.Timeout))
                throw _unknown.Values.FirstOrDefault() ?? failure!.Error!;
            if (_unknown.Count == 0 && !results.Any(IsDelayed))
                continue;
            Tally.Repeated += _unknown.Count;
            using var pause = new PeriodicTimer(Backoff.AfterFailures(unanswered + 2), time);
            await pause.WaitForNextTickAsync();
        }
    }

    private static bool IsFatal(KvResult result) =>
        result.Outcome == KvOutcome.Failed && !IsTooLarge(result) && !IsDelayed(result);

    private static bool IsTooLarge(KvResult result) =>
        result.Error is KvRefusedException { StatusCode: HttpStatusCode.RequestEntityTooLarge };

    private int Winner(List<Item> lines) => settings.KeepsValues ? 0 : lines.Count - 1;

    private KvOperation Put(Item item)
    {
        var condition = settings.KeepsValues ? KvCondition.Absent : null;
        return item.ExpiresAt is { } end
            ? KvOperation.PutUntil(item.Key, item.Value, end, time, condition)
            : KvOperation.Put(item.Key, item.Value, ttl: null, condition);
    }

    /// <summary>Removes the lines that need not be sent again.</summary>
    private void Settle(List<Item> lines, KvResult result)
    {
        var item = lines[Winner(lines)];
        if (result.Outcome == KvOutcome.Unknown)
        {
            _unknown[item.Key] = result.Error!;
            InDoubt.Add(item.Key);
        }
        else if (IsTooLarge(result))
        {
            var problem = $"The value of the key '{item.Key}' has {item.Value.Length:N0} bytes, which is too large. "
                + $"{result.Error!.Message} Raise kv.http.max-value-size on that ring's nodes.";
            Refused.Add(Item.Bad(item.Location, problem));
            Tally.Bad++;
            lines.RemoveAt(Winner(lines));
        }
        else if (result.Outcome == KvOutcome.ConditionFailed && settings.ExpectsNoKeys)
        {
            _present[item.Key] = item;
            _unknown.Remove(item.Key);
            lines.Clear();
        }
        else if (result.Outcome != KvOutcome.Failed)
        {
            var written = result.Outcome == KvOutcome.ConditionFailed ? 0 : settings.KeepsValues ? 1 : lines.Count;
            Tally.Written += written;
            Tally.Kept += lines.Count - written;
            if (written > 0 && item.Loss is { } loss)
                Tally.Lose(loss);
            if (settings.ExpectsNoKeys && result.Version is { } version)
                Created.Add((item.Key, version));
            _unknown.Remove(item.Key);
            lines.Clear();
        }
    }
}
