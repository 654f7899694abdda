using System.Globalization;

namespace KvSimulation.Plans;

/// <summary>What goes wrong.</summary>
internal abstract record Fault(FaultKinds Kind)
{
    /// <summary>As in the history.</summary>
    public abstract override string ToString();

    private protected static string Names(IEnumerable<int> nodes) => string.Join(" ", nodes.Select(node => $"n{node}"));

    private protected static string Number(double number) => number.ToString("0.###", CultureInfo.InvariantCulture);
}

/// <summary>Drains, flushes and trims before it ends.</summary>
internal sealed record Stop(int Node) : Fault(FaultKinds.Stop)
{
    public override string ToString() => $"stop n{Node}";
}

/// <summary>As long as it goes on, the next node is stopped when the one before serves again.</summary>
/// <param name="DownFor">Between a node's end and its next start.</param>
internal sealed record Rolling(TimeSpan DownFor) : Fault(FaultKinds.Rolling)
{
    public override string ToString() => $"rolling restart, each down for {Number(DownFor.TotalMilliseconds)} ms";
}

/// <summary>Both directions between two nodes are slow; what would wait for too long is dropped.</summary>
internal sealed record Congestion(int One, int Other, long BytesPerSecond, TimeSpan Queue)
    : Fault(FaultKinds.Congestion)
{
    public override string ToString() => $"congestion n{One} n{Other} {BytesPerSecond} bytes/s queue "
        + $"{Number(Queue.TotalMilliseconds)} ms";
}

internal sealed record RingChange(int Node) : Fault(FaultKinds.Ring)
{
    public override string ToString() => $"n{Node} makes another version of the ring";
}

/// <summary>An actor throws at its next message, or is sent one when the fault's time is over.</summary>
/// <param name="Choice">Picks among the parts that run at that time, and among their actors.</param>
internal sealed record ActorFailure(int Node, int Choice) : Fault(FaultKinds.Exception)
{
    public override string ToString() => $"an actor of n{Node} throws (choice {Choice})";
}

internal sealed record Crash(int Node) : Fault(FaultKinds.Crash)
{
    public override string ToString() => $"crash n{Node}";
}

internal sealed record PowerLoss(IReadOnlyList<int> Nodes) : Fault(FaultKinds.Power)
{
    public override string ToString() => $"power loss {Names(Nodes)}";
}

internal sealed record Pause(int Node) : Fault(FaultKinds.Pause)
{
    public override string ToString() => $"pause n{Node}";
}

/// <summary>The node's partitions fall behind its other actors, by up to so much for each message or lookup.</summary>
internal sealed record Lag(int Node, TimeSpan Longest) : Fault(FaultKinds.Lag)
{
    public override string ToString() => $"partitions of n{Node} lag by up to {Number(Longest.TotalMilliseconds)} ms";
}

/// <summary>Nothing that these send reaches the others.</summary>
internal sealed record Cut(IReadOnlyList<int> Senders, IReadOnlyList<int> Receivers, bool BothWays)
    : Fault(FaultKinds.Partition)
{
    public override string ToString() => $"cut {Names(Senders)} {(BothWays ? "<->" : "->")} {Names(Receivers)}";
}

/// <summary>Both directions between two nodes are bad: probabilities per message, and a delay that is added.</summary>
internal sealed record BadLink(int One, int Other, double Loss, double Duplication, double Reordering, TimeSpan Delay)
    : Fault(FaultKinds.Network)
{
    /// <summary>The longest time for which a reordered message is held back.</summary>
    public TimeSpan LongestHold { get; init; } = TimeSpan.FromMilliseconds(20);

    /// <summary>The probabilities apply only to frames with a message of this type; null = to all.</summary>
    public Type? Only { get; init; }

    public override string ToString() => $"bad link n{One} n{Other} loss {Number(Loss)} duplication "
        + $"{Number(Duplication)} reordering {Number(Reordering)} within {Number(LongestHold.TotalMilliseconds)} ms "
        + $"delay {Number(Delay.TotalMilliseconds)} ms{(Only is null ? "" : $" of {Only.Name}")}";
}

/// <summary>The links from and to these nodes carry nothing larger than so many bytes.</summary>
/// <param name="Stalls">Whether a larger message holds up its connection. Otherwise only that message is lost.</param>
internal sealed record SizeLimit(IReadOnlyList<int> Nodes, int Bytes, bool Stalls) : Fault(FaultKinds.Network)
{
    public override string ToString() =>
        $"links of {Names(Nodes)} {(Stalls ? "stall at" : "lose")} messages over {Bytes} bytes";
}

/// <summary>Stays: a clock that was set wrong is not set right by itself.</summary>
internal sealed record ClockJump(int Node, TimeSpan By) : Fault(FaultKinds.Clock)
{
    public override string ToString() => $"clock of n{Node} jumps {Number(By.TotalMilliseconds)} ms";
}

/// <summary>Is set right again.</summary>
internal sealed record FarClock(int Node, TimeSpan By) : Fault(FaultKinds.FarClock)
{
    public override string ToString() =>
        $"clock of n{Node} is {Number(By.Duration().TotalMilliseconds)} ms {(By < TimeSpan.Zero ? "behind" : "ahead")}";
}

/// <summary>All wall clocks jump ahead together, and are set right again.</summary>
internal sealed record ClocksAhead(TimeSpan By) : Fault(FaultKinds.Clock)
{
    public override string ToString() => $"all clocks are {Number(By.TotalMilliseconds)} ms ahead";
}

internal sealed record ClockDrift(int Node, int PartsPerMillion) : Fault(FaultKinds.Clock)
{
    public override string ToString() => $"clock of n{Node} drifts {PartsPerMillion} ppm";
}

internal sealed record DiskTrouble(int Node, DiskTroubleKind What)
    : Fault(What == DiskTroubleKind.InDoubt ? FaultKinds.Doubt : FaultKinds.Disk)
{
    public bool FailsSomeReads => What is DiskTroubleKind.HasBadSectors or DiskTroubleKind.Rots;

    public override string ToString() => $"disk of n{Node} {What.ToString().ToLowerInvariant()}";
}
