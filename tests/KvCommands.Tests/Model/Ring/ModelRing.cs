using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>
/// A ring as docs/design/transactions.md describes it, which remembers every write. Only the scheduler's steps change
/// it.
/// </summary>
internal sealed class ModelRing
{
    private readonly SortedDictionary<string, List<Write>> _histories = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Pending> _intents = [];
    private readonly Scheduler _scheduler;
    private readonly Trace _trace;
    private ulong _version;
    private int _transactions;

    public ModelRing(string name, Conditions conditions, Scheduler scheduler, Trace trace)
    {
        (Name, Conditions, _scheduler, _trace) = (name, conditions, scheduler, trace);
        Views = new(scheduler, Note);
    }

    public string Name { get; }

    public Conditions Conditions { get; }

    public Views Views { get; }

    public WatchLog Log { get; } = new();

    /// <summary>Lets the clients act between two things that the ring does for a command.</summary>
    public Action Meanwhile { get; set; } = () => { };

    public bool HasTransactions => _transactions > 0;

    /// <summary>In order, all that were ever written or had an intent.</summary>
    public IEnumerable<string> Keys => _histories.Keys;

    public IEnumerable<string> KeysWithIntents => _intents.Keys;

    /// <summary>Each write, with the one that has followed it.</summary>
    public IEnumerable<(Write First, Write Second)> Replacements =>
        _histories.Values.SelectMany(history => history.Zip(history.Skip(1)));

    public void Note(string text) => _trace.Add(Name, text);

    /// <returns>The oldest first. It begins with the key's absence.</returns>
    public IReadOnlyList<Write> HistoryOf(string key) => _histories.GetValueOrDefault(key) ?? Unwritten(key);

    /// <summary>Like a real read, it first learns the outcome of the key's intent.</summary>
    public Write Read(string key, OpenView? view = null)
    {
        if (_intents.TryGetValue(key, out var pending))
            Finish(pending);
        return view?.Images.GetValueOrDefault(key) ?? HistoryOf(key)[^1];
    }

    public Write Apply(Write write)
    {
        Read(write.Key);
        return Append(write);
    }

    /// <summary>Writes the intents and reads the views. The outcome follows later, or when a key is read.</summary>
    public void Begin(IReadOnlyList<Write> writes, bool commits, TimeSpan length)
    {
        foreach (var write in writes)
            Read(write.Key);
        var pending = new Pending(++_transactions, writes, commits, [.. Views.Open], NextVersion());
        Note($"T{pending.Number} begins");
        foreach (var write in writes)
        {
            _histories.TryAdd(write.Key, Unwritten(write.Key));
            _intents[write.Key] = pending;
            Log.Add(write.Key);
        }

        _scheduler.After(length, () => Finish(pending));
    }

    private static List<Write> Unwritten(string key) => [new(key, Value: null, ExpiresAt: null, Write.Expiry)];

    private void Finish(Pending pending)
    {
        if (!ReferenceEquals(_intents.GetValueOrDefault(pending.Writes[0].Key), pending))
            return;
        foreach (var write in pending.Writes)
        {
            _intents.Remove(write.Key);
            foreach (var view in pending.Views.Where(view => view.Covers(write.Key)))
                view.Images.TryAdd(write.Key, HistoryOf(write.Key)[^1]);
            if (pending.Commits)
                Append(write with { Transaction = pending.Number }, pending.Version);
        }
    }

    private KvVersion NextVersion() =>
        new(_version = Math.Max(_version + 1, (ulong)_scheduler.Now.ToUnixTimeMilliseconds() << 20));

    private Write Append(Write write, KvVersion? version = null)
    {
        var now = _scheduler.Now;
        write = write with { At = now, Version = version ?? NextVersion() };
        _histories.TryAdd(write.Key, Unwritten(write.Key));
        _histories[write.Key].Add(write);
        Log.Add(write.Key);
        Note($"{write} by {write.Author}");
        if (write.ExpiresAt is { } end)
            _scheduler.After(end - now, () => Expire(write));
        return write;
    }

    private void Expire(Write write)
    {
        if (HistoryOf(write.Key)[^1] == write)
            Append(new(write.Key, Value: null, ExpiresAt: null, Write.Expiry));
    }

    /// <param name="Views">Those that were open once it had its intents.</param>
    /// <param name="Version">That of its intents, which its values keep.</param>
    private sealed record Pending(
        int Number, IReadOnlyList<Write> Writes, bool Commits, OpenView[] Views, KvVersion Version);
}
