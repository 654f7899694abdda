using Akka.Actor;
using Akka.Configuration;
using KvMessages.Replica;
using KvNode.Replica.Partitions;
using KvSimulation.Storage;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks each step of one machine's replicas, since the other replicas hide most mistakes of one from the clients. Its
/// <see cref="KeyLedger"/>s span the node's restarts, unless the disk is exchanged or commits are not synced.
/// </summary>
internal sealed class ReplicaChecker
{
    /// <summary>A key's later objections mostly follow from its first ones.</summary>
    private const int ObjectionsPerKey = 4;

    private readonly SimulatedNode _node;
    private readonly int _number;
    private readonly Tally _reached;
    private readonly RingLedger _ring;
    private readonly StoredStanding _standing;
    private readonly Action<Entry> _onCommitted;
    private readonly Dictionary<Key, KeyLedger> _ledgers = [];
    private readonly Dictionary<Key, int> _objections = [];

    /// <summary>The keys that may have an open promise.</summary>
    private readonly HashSet<Key> _promised = [];

    private JournalFollower? _journal;

    /// <summary>The last one that has recovered. Until the next one has, the disk may be another.</summary>
    private SimulatedProcess? _process;

    public ReplicaChecker(Machine machine, RingLedger ring, Tally reached)
    {
        _node = machine.Hardware;
        _number = machine.Number;
        _reached = reached;
        _ring = ring;
        _standing = new StoredStanding(_node, ring.Rings);
        _onCommitted = OnCommitted;
        _node.Disk.Journal.GroupEnded += OnGroupEnded;
    }

    /// <inheritdoc cref="KeyLedger.KeepsPromises"/>
    public required bool KeepsPromises { get; init; }

    /// <summary>Whether keys share a version, and collide in the version cache.</summary>
    public required bool HasCollisions { get; init; }

    /// <summary>Null if the node has a buffered table, whose buffer only its answers show.</summary>
    public SimulatedState? Table { get; set; }

    private string? StoredRing => new SimulatedRing(_node.Disk).Value;

    /// <summary>A process has recovered its data, and starts its partitions.</summary>
    public void OnRecovered(Config config)
    {
        _process = _node.Process;
        var syncs = config.GetBoolean("akka.simulation.fsync");
        if (_journal?.GoesOn(_node.Disk, syncs) == true)
        {
            _reached.Add("replica: checked across a restart");
            return;
        }

        _ledgers.Clear();
        _promised.Clear();
        _journal = new JournalFollower(_node.Disk, config.GetBoolean(SimulatedStorage.BufferedKey, false), syncs);
        foreach (var row in _journal.First.Values)
            _ring.OnCommitted(_node.Name, row);
    }

    /// <summary>The entry has replaced this row of a table that compares no versions.</summary>
    public void OnApplied(Entry entry, Entry? row)
    {
        if (!entry.Supersedes(row))
            Object(entry.Key, $"applies {Row.Of(entry)} over {Row.Of(row)}");
    }

    /// <inheritdoc cref="KeyLedger.OnWritten"/>
    public void OnWritten(Entry entry, bool isHeldBack)
    {
        CatchUp();
        LedgerOf(entry.Key).OnWritten(entry, isHeldBack);
    }

    /// <summary>A replica answers the request for one key.</summary>
    /// <param name="asker">Its path names the coordinator's node, as the ring's fence also requires.</param>
    /// <param name="state">That of the key's partition.</param>
    public void OnAnswer(ReplicaRequest request, ReplicaReply reply, IActorRef asker, ReplicaState state)
    {
        CatchUp();
        LedgerOf(request.Key).OnAnswer(request, reply);
        Record(request, reply, asker, request.Key.Partition);
        Question(request, reply, state);
        if (reply is Promised)
            _promised.Add(request.Key);
        _reached.Add(reply switch
        {
            Journaled when Table is not null => "replica: acknowledgement judged",
            Superseded { MayHaveBeenShown: false } => "replica: never shown",
            Promised { ShownAs.Count: > 0 } => "replica: attempt reported",
            _ => "replica: other answer",
        });
    }

    public void OnPage(ScanPage scan, ScannedPage page, IActorRef asker) => Record(scan, page, asker, partition: null);

    /// <param name="partition">The one that the answer is about; null = all.</param>
    private void Record(ReplicaRequest request, ReplicaReply reply, IActorRef asker, int? partition)
    {
        var placement = _standing.OnAnswer();
        var counts = request.Ring != 0 && placement is not null && _standing.IsWhole(placement, partition);
        var coordinator = asker.Path.Address is { Host: { } host, Port: var port } ? $"{host}:{port}" : _node.Name;
        _ring.OnAnswer(_node.Name, placement, counts ? coordinator : null, request, reply);
    }

    /// <summary>Few requests ask what a replica has shown, so this checks what it would tell them now.</summary>
    private void Question(ReplicaRequest request, ReplicaReply reply, ReplicaState state)
    {
        var (key, ledger) = (request.Key, LedgerOf(request.Key));
        var later = Entry.Tombstone(key, new Version(ulong.MaxValue));
        ledger.CheckMemory(version => state.MayHaveShown(version, later));
        if (request is WriteReplica { Entry: { IsLifted: true, Tag: var tag } } && reply is Journaled)
            ledger.CheckReport(tag, state.ShownAs(key, tag), state.MayHaveForgotten(tag));
    }

    private void CatchUp() => _journal?.CatchUp(_onCommitted);

    private void OnCommitted(Entry entry)
    {
        LedgerOf(entry.Key).OnCommitted(entry);
        _ring.OnCommitted(_node.Name, entry);
    }

    private void OnGroupEnded()
    {
        CatchUp();
        if (_process != _node.Process || !_journal!.TakeTrim())
            return;
        _promised.RemoveWhere(key => !LedgerOf(key).HasOpenPromise);
        _reached.Add("replica: open promise at a trim", _promised.Count);
        foreach (var key in _promised)
            LedgerOf(key).OnTrimmed(_journal.Kept.Where(entry => entry.Key.Equals(key)));
    }

    private KeyLedger LedgerOf(Key key) => _ledgers.GetValueOrDefault(key) ?? Open(key);

    private KeyLedger Open(Key key)
    {
        _journal!.First.Remove(key, out var first);
        return _ledgers[key] = new KeyLedger(first, what => Object(key, what))
        {
            KeepsPromises = KeepsPromises,
            IsCollision = version =>
                HasCollisions && _ring.Committed[key].All(row => row.Version != version),
            HasRing = version => StoredRing is { } ring && RingText.Read(ring).Version == version,
            IsReadable = version => Table is null || Table.Rows.GetValueOrDefault(key)?.Version >= version,
        };
    }

    private void Object(Key key, string what)
    {
        var at = _node.World.Now.TotalMilliseconds;
        _objections[key] = _objections.GetValueOrDefault(key) + 1;
        if (_objections[key] <= ObjectionsPerKey)
            UnexpectedErrors.Add($"the replica of '{key}' on n{_number} {what}, at {at:F3} ms");
    }
}
