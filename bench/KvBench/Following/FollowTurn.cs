namespace KvBench.Following;

/// <summary>What one load did in one turn.</summary>
/// <param name="Ring">The CPU time of all nodes, with the work that the load left behind.</param>
internal sealed record FollowTurn(string Load, long Served, int Failed, TimeSpan Length, TimeSpan Ring)
{
    /// <summary>The follower's CPU time; null in a turn without one.</summary>
    public TimeSpan? Follower { get; init; }

    /// <summary>Samples of the newest point's age, in seconds.</summary>
    public IReadOnlyList<double> Ages { get; init; } = [];

    /// <summary>A row for each load, in which all turns of a kind count as one.</summary>
    public static string Table(IEnumerable<FollowTurn> turns)
    {
        var table = Markdown.Table(
            "load", "mean age, s", "greatest age, s", "ring's CPU without", "with", "extra", "follower's CPU",
            "served a second without", "with", "failed without", "with");
        foreach (var load in turns.GroupBy(turn => turn.Load))
        {
            var kinds = load.ToLookup(turn => turn.Follower is not null);
            var (without, with) = (kinds[false].ToList(), kinds[true].ToList());
            var (alone, followed) = (PerRequest(without, turn => turn.Ring), PerRequest(with, turn => turn.Ring));
            var ages = with.SelectMany(turn => turn.Ages).ToList();
            table.AddRow(
                load.Key, $"{ages.Average():F1}", $"{ages.Max():F1}", $"{alone:N0}", $"{followed:N0}",
                $"{followed / alone - 1:P0}", $"{PerRequest(with, turn => turn.Follower!.Value):N0}",
                $"{RateOf(without):N0}", $"{RateOf(with):N0}",
                $"{without.Sum(turn => turn.Failed):N0}", $"{with.Sum(turn => turn.Failed):N0}");
        }

        return table.ToMarkDownString();
    }

    private static double PerRequest(List<FollowTurn> turns, Func<FollowTurn, TimeSpan> time) =>
        turns.Sum(turn => time(turn).TotalMicroseconds) / turns.Sum(turn => turn.Served);

    private static double RateOf(List<FollowTurn> turns) =>
        turns.Sum(turn => turn.Served) / turns.Sum(turn => turn.Length.TotalSeconds);
}
