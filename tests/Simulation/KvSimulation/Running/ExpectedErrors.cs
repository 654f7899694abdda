using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>The errors that the nodes of a run may log, by their ids in docs/reference/events.md.</summary>
internal sealed class ExpectedErrors
{
    /// <summary>Ends the message of every exception that the simulation makes a disk or an actor throw.</summary>
    public const string Injected = "(simulated)";

    private readonly HashSet<int> _events = [];
    private readonly HashSet<(int, string)> _reported = [];

    /// <summary>From now on, since a fault's consequences may show long after it.</summary>
    public void Add(params IEnumerable<int> eventIds) => _events.UnionWith(eventIds);

    /// <inheritdoc cref="Add(IEnumerable{int})"/>
    public void Add(PlannedFault planned)
    {
        Add(EventsOf(planned.Fault));
        // It outlasts the journal's timeout, whose text names no injected fault.
        if (LastingPlanner.IsLasting(planned) && planned.Fault is Pause or DiskTrouble { What: DiskTroubleKind.Stalls })
            Add(2302);
    }

    /// <summary>Whether the error is unexpected, and the first of its kind in this run.</summary>
    public bool IsNews(int eventId, string category, string text) =>
        !_events.Contains(eventId) && !IsInjected(eventId, text) && _reported.Add((eventId, category));

    /// <summary>A disk fault is no excuse for an actor or a task that fails.</summary>
    private static bool IsInjected(int eventId, string text) => eventId is 0 or (>= 2004 and <= 2007)
        ? eventId != 0 && text.Contains($"has a bug {Injected}", StringComparison.Ordinal)
        : text.Contains(Injected, StringComparison.Ordinal);

    private static int[] EventsOf(Fault fault) => fault switch
    {
        FarClock or ClockJump or ClocksAhead => [2121],
        // A commit that lands late takes the sequence number of the reopened log's first event.
        DiskTrouble { What: DiskTroubleKind.InDoubt } => [2302, 2481],
        DiskTrouble { What: DiskTroubleKind.Rots } => [2442, 2443],
        // A commit that hangs names no injected fault. The HealthWatch judges whether the node is right.
        DiskTrouble => [2481],
        MemberChange { Step: MemberStep.RollBack } => [2405, 2801, 2803],
        // The backup may be from before a loss. The operator judges whether it is rightly refused.
        MemberChange { Step: MemberStep.Restore or MemberStep.JoinRestored } => [2803],
        MemberChange { Step: MemberStep.EarlierFolder or MemberStep.OtherFolder or MemberStep.EmptyAlone } => [2206],
        MemberChange { Step: MemberStep.LoseMajority } => [2714, 2716],
        MemberChange { Step: MemberStep.RestoreAll or MemberStep.Relocate } => [2723],
        _ => [],
    };
}
