namespace KvSimulation.Plans;

/// <summary>What may go wrong in a run.</summary>
[Flags]
internal enum FaultKinds
{
    None = 0,

    /// <summary>A process is killed; what it handed to the operating system stays.</summary>
    Crash = 1,

    /// <summary>Several machines lose power at once; what was not synced is lost.</summary>
    Power = 2,

    /// <summary>A process is stopped where it is, and goes on later.</summary>
    Pause = 4,

    /// <summary>Nodes do not hear others, in one direction or in both.</summary>
    Partition = 8,

    /// <summary>Links lose, double, reorder and delay messages.</summary>
    Network = 16,

    /// <summary>Wall clocks are wrong, jump and drift.</summary>
    Clock = 32,

    /// <summary>Disks fail, stall and run full.</summary>
    Disk = 64,

    /// <summary>A process is asked to stop, as by SIGTERM.</summary>
    Stop = 128,

    /// <summary>All processes are stopped and started again, one after the other.</summary>
    Rolling = 256,

    /// <summary>Links are slow, and drop what does not fit into their queue.</summary>
    Congestion = 512,

    /// <summary>
    /// No fault: the ring gets another version, with the same members. Until all know it, they refuse each other's
    /// questions.
    /// </summary>
    Ring = 1024,

    /// <summary>
    /// A clock is further ahead or behind than the nodes tolerate, and is set right later.
    /// </summary>
    FarClock = 2048,

    /// <summary>Nodes join, leave and are replaced. Only with <see cref="RunOptions.Members"/>.</summary>
    Move = 4096,

    /// <summary>A node loses its data, or is gone for good. Only with <see cref="RunOptions.Members"/>.</summary>
    Loss = 8192,

    /// <summary>All members get new disks, one after the other.</summary>
    NewDisks = 16384,

    /// <summary>A member starts on another folder, or empty and alone.</summary>
    Folder = 32768,

    /// <summary>The number of copies changes, or one member is configured with another.</summary>
    Copies = 65536,

    /// <summary>More disks are lost than the ring survives.</summary>
    Disaster = 131072,

    /// <summary>All machines are lost, and their backups are restored on other addresses.</summary>
    Relocation = 262144,

    /// <summary>All machines of a zone fail together. Only with <see cref="RunOptions.Zones"/>.</summary>
    Outage = 524288,

    /// <summary>Zones are applied, changed or cancelled, or one loses its disks. Only if members change, too.</summary>
    Zones = 1048576,

    /// <summary>A long-lived actor throws in place of handling a message.</summary>
    Exception = 2097152,

    /// <summary>A node's partitions lag behind its journal, and other actors run during their lookups.</summary>
    Lag = 4194304,

    /// <summary>Commits are reported as failed although they land, and lookups outlast the replay.</summary>
    Doubt = 8388608,

    /// <summary>A member starts on an old copy of its own disk, or its database fails over and loses events.</summary>
    Rollback = 16777216,

    /// <summary>What takes an operator more than one action. Only with <see cref="RunOptions.Members"/>.</summary>
    Routines = NewDisks | Folder | Rollback | Copies | Disaster | Relocation,

    /// <summary>What comes without a warning. These draw from a stream of their own.</summary>
    Sudden = Crash | Power | Pause | Partition | Network | Clock | Disk,

    /// <summary>The others, which are rarer.</summary>
    Gradual = Stop | Rolling | Congestion,

    /// <summary>What befalls one node at a time in a calm run.</summary>
    OfOneNode = Crash | Power | Pause | Partition | Disk | Stop | Exception,

    /// <summary>All that needs no operator.</summary>
    OfMachines = Sudden | Gradual | Ring | FarClock | Outage | Exception | Lag | Doubt,

    All = OfMachines | Move | Loss | Routines | Zones,
}
