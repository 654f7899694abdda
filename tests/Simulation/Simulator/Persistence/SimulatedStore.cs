namespace Simulator;

/// <summary>The database of a simulated system: its journal and its snapshot store share it.</summary>
internal sealed class SimulatedStore : IExtension
{
    private readonly SimulatedNode _node;
    private readonly GroupCommit _commits;

    public SimulatedStore(ExtendedActorSystem system)
    {
        System = system;
        var config = system.Settings.Config;
        _node = SimulatedNode.Of(config);
        var (file, syncs) = (FileOf(_node.Disk), config.GetBoolean("akka.simulation.fsync", true));
        // A node syncs its SQLite journal before it replays what a killed process has left there.
        if (syncs)
            file.Sync();
        _commits = new GroupCommit(
            _node, file, syncs, config.GetTimeSpan("akka.simulation.sync-interval", TimeSpan.FromSeconds(1)));
    }

    public ExtendedActorSystem System { get; }

    public JournalConditions Conditions => _node.Disk.Journal;

    public static SimulatedStore Get(ActorSystem system) => system.WithExtension<SimulatedStore, Id>();

    /// <summary>The file of a disk that holds journal and snapshots.</summary>
    public static SimulatedFile<PersistedState> FileOf(SimulatedDisk disk) =>
        disk.Open("journal", static () => new PersistedState(), static state => state.Copy());

    /// <summary>Changes the state in one of the next groups.</summary>
    public Task CommitAsync(Action<PersistedState> change) => CommitAsync(static _ => null, change);

    /// <summary>Changes the state in one of the next groups, if it takes the change.</summary>
    /// <param name="check">Why it does not, or null.</param>
    public Task CommitAsync(Func<PersistedState, Exception?> check, Action<PersistedState> change)
    {
        var (written, done) = Completion();
        _commits.Enqueue(new CommitJob(state => Conditions.Refusal?.Invoke() ?? check(state), change, done));
        return written;
    }

    /// <summary>Reads, after all that was committed before.</summary>
    public async Task<T> ReadAsync<T>(Func<PersistedState, T> read)
    {
        var (written, done) = Completion();
        _commits.Enqueue(CommitJob.Barrier(() => done(null)));
        await written.ConfigureAwait(false);
        var (arrived, arrive) = Completion();
        _node.Disk.Perform(DiskOperation.Read, arrive);
        await arrived.ConfigureAwait(false);
        return read(_commits.State);
    }

    public void Record(StoredPayload payload) => _node.World.Record(payload.Digest());

    /// <summary>Makes the next group wait for as long as the disk needs for this event.</summary>
    public void Charge(object @event, StoredPayload payload)
    {
        if (_node.Disk.Throughput is { } throughput)
            _node.Disk.Occupy(throughput.TimeOf(@event, payload.Bytes.Length));
    }

    private static (Task Task, Action<Exception?> Done) Completion()
    {
        var completion = new TaskCompletionSource();
        return (completion.Task, Done);

        void Done(Exception? fault)
        {
            if (fault is null)
                completion.SetResult();
            else
                completion.SetException(fault);
        }
    }

    private sealed class Id : ExtensionIdProvider<SimulatedStore>
    {
        public override SimulatedStore CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
