namespace KvSimulation.Faults;

/// <summary>
/// Holds up one machine's partitions while the journal and all other actors go on: before a message, and in the middle
/// of a lookup. Otherwise a partition's turn would be atomic, and it would hear of a commit within microseconds.
/// Likewise it holds up the journal while that applies a commit to the state.
/// </summary>
internal sealed class ReplicaDelays
{
    /// <summary>The share of the messages that lag, and of the turns whose lookups hang.</summary>
    private const double Share = 0.4;

    /// <summary>Long enough for a failed journal to reopen twice.</summary>
    private static readonly TimeSpan LongestHangOfDisk = TimeSpan.FromMilliseconds(800);

    private readonly SimulatedNode _node;
    private readonly Tally _reached;
    private readonly SimulationRandom _chance;

    public ReplicaDelays(SimulatedNode node, Tally reached)
    {
        _node = node;
        _reached = reached;
        _chance = node.World.Random($"delays of the replicas of {node.Name}");
        node.Disk.Journal.LandedInDoubt += isLate =>
            reached.Add(isLate ? "doubt: failed commit landed after the replay" : "doubt: failed commit landed");
    }

    /// <summary>Zero while the partitions do not lag.</summary>
    public TimeSpan LongestLag { get; set; }

    private TimeSpan LongestHang => _node.Disk.Journal.IsInDoubt ? LongestHangOfDisk : LongestLag;

    /// <summary>Draws whether the running partition lags. If so, it must end its turn without a message.</summary>
    public bool TryLag()
    {
        if (LongestLag == TimeSpan.Zero || !_chance.Chance(Share))
            return false;
        _node.Process.Rest(_chance.Between(TimeSpan.Zero, LongestLag));
        return true;
    }

    public Stragglers NewStragglers() => new(_node.Process, _chance, _reached);

    public void CountLateCommit() => _reached.Add("lag: commit heard of late");

    /// <summary>Draws whether the lookups of an actor's next turn hang.</summary>
    public bool DrawHang() => LongestHang > TimeSpan.Zero && _chance.Chance(Share);

    /// <summary>A lookup has read its rows. If its turn was drawn to hang, the world goes on for a while.</summary>
    /// <param name="isStale">Whether a row has changed since.</param>
    public void OnLookup(Func<bool> isStale)
    {
        if (BlockingTurn.Current is not { } turn || LongestHang == TimeSpan.Zero)
            return;
        var fault = _node.Disk.Journal.IsInDoubt ? "doubt" : "lag";
        turn.Block(_chance.Between(TimeSpan.Zero, LongestHang));
        _reached.Add(isStale() ? $"{fault}: row changed during its lookup" : $"{fault}: lookup hung");
    }

    /// <summary>Draws whether the journal's next apply hangs.</summary>
    public bool DrawSlowApply() => LongestLag > TimeSpan.Zero && _chance.Chance(Share);

    /// <summary>The state is about to change, or has just changed. If the turn was drawn to hang, it does.</summary>
    public void OnApply()
    {
        if (BlockingTurn.Current is not { } turn)
            return;
        turn.Block(_chance.Between(TimeSpan.Zero, LongestLag / 2));
        _reached.Add("lag: apply hung");
    }
}
