using Akka.Actor;
using Akka.Event;
using KvMessages.Replica;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Peers;
using KvNode.Repair;
using KvNode.Replica.Journaling;
using KvNode.Restore;
using KvNode.Ring;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.History;

/// <summary>
/// Checks that a starting node has its own data, and the data that it left behind. Its methods are in the order of the
/// start. Read <see cref="FolderHistory"/> next, then <see cref="Witness"/> and <see cref="RestoreCheck"/>.
/// </summary>
internal sealed class HistoryStartup
{
    private readonly NodeContext _node;
    private readonly RingGrace _grace;
    private readonly HistoryStores _stores;
    private readonly FolderHistory _history;
    private readonly string? _owner;
    private readonly string _address;
    private FoundData? _found;

    /// <exception cref="IOException">The history cannot be read.</exception>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public HistoryStartup(NodeContext node, INodeStorage storage, RingGrace grace)
    {
        (_node, _grace, _address) = (node, grace, NodeAddress.Canonical(node.Remoting.Address));
        _stores = new HistoryStores(storage.OpenHistory(), storage.OpenTableHistory());
        _history = _stores.Load();
        _owner = storage.Owner ?? (_history.Runs.IsEmpty ? null : _history.Address);
    }

    private FoundData Found => _found ?? throw new InvalidOperationException("the node's data is not open yet");

    /// <param name="stored">The ring in the data folder, if it has one.</param>
    /// <exception cref="IOException">The folder is another member's.</exception>
    public void CheckFolder(RingState? stored)
    {
        if (_owner is not null && NodeAddress.Canonical(_owner) != _address
            && stored is { Nodes.Length: > 1 } && stored.Find(_address) is not null)
        {
            throw new IOException(
                $"the data folder belongs to the member {_owner}, but this node is {_address}. Start this node with "
                + "its own folder, or with an empty one and --join");
        }
    }

    /// <summary>Call it before anything is written to the database.</summary>
    /// <exception cref="IOException">The database is another member's, or cannot be read.</exception>
    public void CheckDatabase(RingState ring)
    {
        if (_stores.LoadCopy() is { Runs.IsEmpty: false, Address: var owner } && owner != _address
            && ring.Find(owner) is not null)
        {
            throw new IOException(
                $"the database schema belongs to the member {owner}, but this node is {_address}: give each node a "
                + "schema of its own (kv.storage.postgres.schema)");
        }
    }

    /// <summary>Compares the data with the history as soon as the journal is read.</summary>
    /// <returns>What the journal has to report to.</returns>
    /// <exception cref="IOException">The database cannot be read.</exception>
    public JournalProgress Examine(IEntryTable table, RingState ring)
    {
        var isAlone = ring.Members.All(member => member.Address == _address);
        return (_found = new FoundData(_history, _stores.LoadCopy(), table.Id, isAlone)).Journal;
    }

    /// <summary>Checks a joining node's data, before the ring hears of the join.</summary>
    /// <exception cref="IOException">The ring would purge restored values.</exception>
    public void CheckJoin(IEntryState state, RingState ring) =>
        RestoreCheckOf(state).Run(ring, ring.Find(_address)!, needsRefill: false);

    /// <summary>A database with a past, under a new folder and in a new ring, is a restored backup.</summary>
    /// <exception cref="IOException">That cannot be recorded.</exception>
    public void NoticeDump(RingStartup ring)
    {
        if (_history.Runs.IsEmpty && Found.Past is { Runs.IsEmpty: false } past && ring.State.Identity == 0)
            ring.Restore.Begin(new RestoredBackup(past.Address, past.Lineage?.Ring ?? 0, Share: null));
    }

    /// <summary>Declares a loss that the data shows, and starts the recorder. Call it before the node serves.</summary>
    /// <param name="interval">Between two saves.</param>
    /// <exception cref="IOException">The ring cannot be saved, or would purge restored values.</exception>
    public async Task<RunningHistory> StartAsync(RepairContext repair, IActorRef gossiper, TimeSpan interval)
    {
        var (system, found) = (_node.System, Found);
        // Another incarnation than the history's is a loss already.
        if ((found.WhyLost ?? WhyWatermarksLost(repair)) is { } reason
            && repair.Ring.State!.Find(_address) is { IsDead: false } self && self.Incarnation == _history.Incarnation)
        {
            system.Log.Error(HistoryEvents.RolledBack, reason);
            await gossiper.Ask<RingChanged>(new Renew(), Timeout.InfiniteTimeSpan);
        }

        var begun = found.Begin(_address, _node.Time.GetUtcNow().ToUnixTimeMilliseconds());
        var witness = new Witness(begun, found.Journal, () => repair.Ring.State!, repair.Self.Ordinal, Accuse);
        var live = new LiveHistory(repair, _stores, witness, RestoreCheckOf(repair.State));
        live.CheckRestore();
        var props = Props.Create(() => new HistoryRecorder(_node, live, gossiper, interval));
        var recorder = system.ActorOf(props.WithDispatcher(StorageDispatchers.Blocking), HistoryRecorder.Name);
        var running = new RunningHistory(witness, live.Refusal, recorder);
        await running.PollAsync();
        return running;
    }

    /// <summary>
    /// A replica without its watermarks would let deleted values back in, and vouch for them. A refill brings the
    /// watermarks of the other replicas.
    /// </summary>
    private string? WhyWatermarksLost(RepairContext repair) =>
        LiveHistory.CutoffOf(repair) < _history.Cutoff && repair.Shared.Settings.ReplicasIn(repair.Ring) > 1
            ? "its file 'repairs' was deleted, or is an older copy"
            : null;

    private RestoreCheck RestoreCheckOf(IEntryState state)
    {
        var past = Found.Past;
        // Data without a history is as old as its newest entry.
        var lineage = _stores.KeepsHistory && state.Highest > Version.None
            ? past.Origin ?? past.Lineage ?? new Lineage(0, state.Highest.Milliseconds)
            : null;
        return new RestoreCheck(lineage, past.Origin is null ? past.Incarnation : 0, state.Table, _grace, _node.Time);
    }

    private void Accuse(string reason)
    {
        _node.System.Log.Error(HistoryEvents.RolledBack, reason);
        _node.Status.Set(HistoryRecorder.Name, new Refusal($"this node has lost data: {reason}"));
        _node.System.ActorSelection($"/user/{HistoryRecorder.Name}")
            .Tell(new HistoryRecorder.Poll(), ActorRefs.NoSender);
    }
}

/// <summary>What the other parts of a node need of its history.</summary>
/// <param name="Refusal">See <see cref="RingGuard.Refusal"/>.</param>
/// <param name="Recorder">The <see cref="HistoryRecorder"/>.</param>
internal sealed record RunningHistory(
    IWitness Witness, Func<HashRing, ReplicaRequest, ReplicaFailed?> Refusal, IActorRef Recorder)
{
    /// <summary>Completes when the ring shows a loss that the peers have reported so far, if it can be saved.</summary>
    public Task PollAsync() => Recorder.Ask(new HistoryRecorder.Poll(IsAsked: true), Timeout.InfiniteTimeSpan);
}
