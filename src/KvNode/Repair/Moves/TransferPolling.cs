using KvMessages.Repair;

namespace KvNode.Repair.Moves;

/// <summary>
/// Decides what a node asks while its transfer waits. An attempt asks all nodes, so the larger the ring, the more polls
/// pass between two attempts. In those polls the node asks at most one of the nodes that it waits for, and tries again
/// as soon as that one is ready. So a wait costs at most three requests a poll on average, in a ring of any size.
/// </summary>
/// <remarks>In a large ring, what a report says that the node waits for can therefore be 10 s old.</remarks>
internal sealed class TransferPolling(HashRing ring, RingMember self)
{
    /// <summary>The requests of the attempts, spread over the polls. A ring of three tries at every poll.</summary>
    private const int RequestsPerPoll = 2;

    /// <summary>The members that watch a busy node, which must answer each. Any of them can end the stage.</summary>
    private const int Watchers = 3;

    private RingMember[] _awaited = [];
    private int _pollsToSkip;
    private long _done;

    /// <summary>The awaited nodes have answered, but have not finished the stage.</summary>
    public bool AwaitsBusy { get; private set; }

    /// <summary>An attempt has failed. If it got some work done, the next poll tries again.</summary>
    /// <param name="absent">The nodes that have not answered it.</param>
    /// <param name="done">A measure of the transfer's work so far.</param>
    public void AfterFailure(RingMember[] absent, long done)
    {
        if (done == _done)
            Rest(absent, areBusy: false);
        _done = done;
    }

    /// <summary>This node has finished the stage, and all nodes have answered.</summary>
    /// <param name="busy">Those that have not finished it.</param>
    public void AfterFinishing(RingMember[] busy)
    {
        var isWatcher = ring.Members.Where(member => !ring.IsDead(member)).Take(Watchers).Contains(self);
        Rest(isWatcher ? busy : [], areBusy: true);
    }

    public void BeginAttempt() => _pollsToSkip = 0;

    /// <summary>Counts a poll. False = an attempt is due, whatever the awaited nodes would say.</summary>
    public bool SkipsPoll() => _pollsToSkip-- > 0;

    /// <summary>The node to ask in a skipped poll; null = none.</summary>
    public RingMember? Holdout(Predicate<RingMember> isUp) => Array.Find(_awaited, isUp);

    /// <summary>Whether the holdout's answer makes an attempt worthwhile.</summary>
    public bool IsReady(Roots answer) => answer.HasMoved || !AwaitsBusy;

    private void Rest(RingMember[] awaited, bool areBusy)
    {
        var others = ring.Nodes.Count(node => node != self);
        _awaited = awaited;
        AwaitsBusy = areBusy;
        _pollsToSkip = (others - 1) / RequestsPerPoll;
    }
}
