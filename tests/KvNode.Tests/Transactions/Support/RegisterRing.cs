using KvMessages;
using KvNode.Ballots;
using KvNode.Ranges;
using KvNode.Requests;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>
/// A ring as the rules of transactions assume it: each key is a linearizable register with rising versions. Nothing
/// happens, and no time passes, unless a test moves a <see cref="Procedure"/> on.
/// </summary>
internal sealed class RegisterRing : IWriteClock
{
    public static readonly Quorum Majority = Quorum.Majority(3);

    private readonly SortedDictionary<Key, Entry> _rows = [];
    private ulong _lastVersion;

    public RegisterRing() => Nodes = [.. Enumerable.Range(0, 3).Select(ordinal => new RegisterNode(this, ordinal))];

    public IReadOnlyList<RegisterNode> Nodes { get; }

    /// <summary>In the order of their keys.</summary>
    public IEnumerable<Entry> Rows => _rows.Values;

    public TimeSpan Now { get; set; }

    /// <summary>How long tombstones stay at least; null = for ever.</summary>
    public TimeSpan? Grace { get; set; }

    public bool UsesTransactions { get; set; } = true;

    /// <summary>Why the level cannot be raised; null = it can.</summary>
    public ClientReply? LevelRefusal { get; set; }

    /// <summary>The bytes that one procedure may hold.</summary>
    public long Memory { get; set; } = long.MaxValue;

    /// <summary>What a node has of a key without asking; at first nothing.</summary>
    public Func<Key, LocalCopy> CopyOf { get; set; } = _ => default;

    public List<TransactionEvent> Events { get; } = [];

    public List<EarlyPrepare> Prepares { get; } = [];

    /// <summary>The keys whose ballots wait for their permits.</summary>
    public string Prepared => string.Join(' ', Prepares.Where(one => one.Permit == Permit.Pending)
        .Select(one => one.Step.Key.IsHidden ? "slot" : one.Step.Key.ToString()));

    public long ExpiryTime => 1_000_000 + (long)Now.TotalMilliseconds;

    /// <summary>How far a peer's ring time is ahead.</summary>
    public long HeardAhead { get; set; }

    public long LatestTime => ExpiryTime + HeardAhead;

    /// <summary>Ring time is in doubt until then.</summary>
    public TimeSpan DoubtUntil { get; set; }

    public bool IsInDoubt => Now < DoubtUntil;

    bool IWriteClock.IsCompared => true;

    bool IWriteClock.IsApart => false;

    string IWriteClock.Hindrance => "the clock is behind";

    /// <summary>The answer of <see cref="TimeLeftOf"/>.</summary>
    public TimeSpan TimeLeft { get; set; }

    public TimeSpan TimeLeftOf(Entry expired) => TimeLeft;

    public Entry? Row(Key key) => _rows.GetValueOrDefault(key);

    /// <summary>Carries out a request for one key, and answers as to a step.</summary>
    public ClientReply Apply(ClientRequest request)
    {
        var key = request.Key;
        var held = Row(request.Key);
        if (request is GetEntity || (request.Condition is not null && held?.Intent is not null))
            return new Stored(held, Majority.Ack, Majority.From);
        var tag = held?.IsLiveAt(ExpiryTime) == true ? held.Tag : (Version?)null;
        if (request.Condition?.Holds(tag) == false)
            return new ConditionFailed(tag, Majority.Ack, Majority.From);
        var version = NextVersion();
        if (request is AmendEntity amend)
        {
            _rows[key] = amend.Change(held?.Lift(version) ?? Entry.Tombstone(key, version));
            return new Stored(_rows[key], Majority.Ack, Majority.From);
        }

        _rows[key] = Stamp(request, version);
        return new Written(version, Majority.Ack, Majority.From);
    }

    public ReplicaReply Apply(ReplicaRequest request)
    {
        if (request is WriteReplica write)
        {
            _rows[write.Key] = Entry.Merge(write.Entry, Row(write.Key))!;
            return new Journaled(write.Entry.Version);
        }

        using var table = new MemoryTable();
        table.Put(Rows);
        using var reader = table.OpenReader();
        using var scan = SnapshotScan.Begin(reader, (ScanPage)request);
        return scan.Read((ScanPage)request, maxRows: int.MaxValue);
    }

    /// <summary>Lets the grace pass, and removes all tombstones.</summary>
    public void Purge()
    {
        Now += Grace.GetValueOrDefault();
        foreach (var tombstone in Rows.Where(row => row.IsTombstone).ToList())
            _rows.Remove(tombstone.Key);
    }

    public Entry Stamp(ClientRequest write, Version version) => write is PutEntity put
        ? Entry.Put(put.Key, version, put.Value, (ExpiryTime + put.TimeToLive) ?? put.ExpiresAt)
        : Entry.Tombstone(write.Key, version);

    bool IWriteClock.TryNext(out Version version)
    {
        version = NextVersion();
        return true;
    }

    void IWriteClock.Observe(Version seen) => throw new NotSupportedException();

    bool IWriteClock.TryBeginProvisional(Key key) => throw new NotSupportedException();

    void IWriteClock.EndProvisional() => throw new NotSupportedException();

    private Version NextVersion() => new(++_lastVersion);
}
