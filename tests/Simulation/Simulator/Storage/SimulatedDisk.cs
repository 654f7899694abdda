namespace Simulator;

/// <summary>
/// The disk of a node: files that outlive its processes, and faults. A program waits with <see cref="Perform"/> for as
/// long as the disk takes, and then reads, writes or syncs the file.
/// </summary>
internal sealed class SimulatedDisk(SimulatedNode node)
{
    private readonly Dictionary<string, DiskFile> _files = [];
    private readonly Queue<(SimulatedProcess Owner, DiskOperation Operation, Action<Exception?> Done)> _stalled = [];
    private readonly SimulationRandom _times = node.World.Random($"disk times of {node.Name}");
    private readonly SimulationRandom _losses = node.World.Random($"disk losses of {node.Name}");
    private readonly SimulationRandom _room = node.World.Random($"disk room of {node.Name}");
    private TimeSpan _busyUntil;

    public DiskTimes Times { get; set; } = new();

    public JournalConditions Journal { get; } = new(node.World.Random($"commits of {node.Name}"));

    /// <summary>Limits the journal's writes; null = their size does not matter.</summary>
    public DiskThroughput? Throughput { get; set; }

    /// <summary>Each sync takes this much longer than its <see cref="Times"/> say.</summary>
    public TimeSpan SyncDelay { get; set; }

    /// <summary>Writes fail, until there is room again.</summary>
    public bool IsFull { get; set; }

    /// <summary>Half of the writes fail. The others fit into blocks that their files have already.</summary>
    public bool IsNearlyFull { get; set; }

    public bool FailsReads { get; set; }

    public bool FailsWrites { get; set; }

    public bool FailsSyncs { get; set; }

    /// <summary>Answers nothing, until <see cref="Release"/>.</summary>
    public bool IsStalled { get; private set; }

    private TimeSpan Backlog => _busyUntil > node.World.Now ? _busyUntil - node.World.Now : TimeSpan.Zero;

    /// <summary>The file of that name, as an earlier process has left it; a new one if there is none.</summary>
    /// <inheritdoc cref="SimulatedFile{T}" path="/param"/>
    public SimulatedFile<T> Open<T>(string name, Func<T> create, Func<T, T> copy)
    {
        if (_files.TryGetValue(name, out var known))
            return (SimulatedFile<T>)known;
        var file = new SimulatedFile<T>(create, copy);
        _files[name] = file;
        return file;
    }

    /// <summary>Waits for the disk, as part of the node's process: if that dies meanwhile, nothing follows.</summary>
    /// <param name="done">Null, or why it failed. Until then, nothing has been read, written or synced: that is the
    /// caller's to do.</param>
    public void Perform(DiskOperation operation, Action<Exception?> done)
    {
        var process = node.Process;
        var wait = operation == DiskOperation.Write ? Backlog : TimeSpan.Zero;
        node.World.After(wait + TimeOf(operation), () => Finish(process, operation, done), process);
    }

    /// <summary>Keeps the disk busy for so much longer. Only writes through <see cref="Perform"/> wait.</summary>
    public void Occupy(TimeSpan time) => _busyUntil = node.World.Now + Backlog + time;

    /// <summary>
    /// As <see cref="Perform"/>, for code that blocks its thread: time passes for the actor that calls it only.
    /// </summary>
    /// <exception cref="IOException">It failed. A disk that is stalled fails here, since nobody can wait.</exception>
    public void PerformNow(DiskOperation operation)
    {
        node.Process.Rest(TimeOf(operation));
        if (IsStalled)
            throw new IOException($"the disk of {node.Name} did not answer in time (simulated)");
        if (FaultOf(operation) is { } fault)
            throw fault;
    }

    /// <summary>Removes all files. No process may be running.</summary>
    public void Erase() => _files.Clear();

    /// <summary>A snapshot: what a loss of power at this moment would certainly leave.</summary>
    public DiskImage Image() => new(_files.ToDictionary(file => file.Key, file => file.Value.CopyDurable()));

    /// <summary>Replaces all files by those of an image, of any disk. No process may be running.</summary>
    public void Load(DiskImage image)
    {
        Erase();
        foreach (var (name, file) in image.Files)
            _files[name] = file.CopyDurable();
    }

    /// <summary>Puts these files back to an image, also for a process that has them open.</summary>
    public void RollBack(DiskImage image, IEnumerable<string> names)
    {
        foreach (var name in names)
            _files[name].RollBack(image.Files[name]);
    }

    public void Stall() => IsStalled = true;

    /// <summary>Answers what has come in since <see cref="Stall"/>.</summary>
    public void Release()
    {
        IsStalled = false;
        while (_stalled.TryDequeue(out var waiting))
        {
            var (process, operation, done) = waiting;
            node.World.After(TimeOf(operation), () => Finish(process, operation, done), process);
        }
    }

    /// <summary>The process ends, or the machine goes down.</summary>
    internal void Crash(UnsyncedLoss loss)
    {
        foreach (var file in _files.Values)
            file.Crash(loss, _losses);
    }

    private TimeSpan TimeOf(DiskOperation operation)
    {
        var (least, most) = operation switch
        {
            DiskOperation.Read => Times.Read,
            DiskOperation.Write => Times.Write,
            _ => (Times.Sync.Least + SyncDelay, Times.Sync.Most + SyncDelay),
        };
        return _times.Between(least, most);
    }

    private void Finish(SimulatedProcess process, DiskOperation operation, Action<Exception?> done)
    {
        if (IsStalled)
            _stalled.Enqueue((process, operation, done));
        else
            done(FaultOf(operation));
    }

    private IOException? FaultOf(DiskOperation operation) => operation switch
    {
        DiskOperation.Read when FailsReads => Fault("read failed"),
        DiskOperation.Write when IsFull || (IsNearlyFull && _room.Chance(0.5)) => Fault("no space left on device"),
        DiskOperation.Write when FailsWrites => Fault("write failed"),
        DiskOperation.Sync when FailsSyncs => Fault("sync failed"),
        _ => null,
    };

    private IOException Fault(string what) => new($"the disk of {node.Name}: {what} (simulated)");
}
