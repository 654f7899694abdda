namespace KvMessages.Peer;

/// <summary>What can be wrong with a node. Peers exchange these bits, so a value is never changed or reused.</summary>
[Flags]
internal enum NodeFaults
{
    None = 0,
    Unreachable = 1 << 0,
    Dead = 1 << 1,
    CannotRead = 1 << 2,
    CannotWrite = 1 << 3,
    DiskFull = 1 << 4,
    SlowStorage = 1 << 5,
    Refilling = 1 << 6,
    Restoring = 1 << 7,
    DataLoss = 1 << 8,
    Damaged = 1 << 9,
    CutOff = 1 << 10,
    Starting = 1 << 11,
    Stopping = 1 << 12,
    NotReady = 1 << 13,
    Flapping = 1 << 14,
    FailingRequests = 1 << 15,
    FailingReplica = 1 << 16,
    FailingReads = 1 << 17,
}
