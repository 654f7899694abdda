using KvHistory;
using KvNode.Hints;
using KvSimulation.Faults;
using KvSimulation.Plans;
using KvSimulation.Transactions;

namespace KvSimulation.Running;

/// <summary>Adds the nodes' own counters to the situations that a run has reached, once it is over.</summary>
internal static class ClosingCounts
{
    public static void Add(Cluster cluster, RunOptions options, History history)
    {
        var reached = cluster.Reached;
        TransactionCounts.AddTo(reached);
        var extra = cluster.Machines.SelectMany(machine => machine.Extra).ToList();
        reached.Add("hedge", (int)extra.Sum(asks => asks.Hedges));
        reached.Add("comparison", (int)extra.Sum(asks => asks.Comparisons));
        foreach (var hints in cluster.Machines.SelectMany(machine => machine.Hints))
            AddHints(reached, hints);
        if (options.HasAsyncDurability)
        {
            reached.Add("async: run");
            reached.Add("async: journal replaced", cluster.Machines.Sum(JournalTails.Replacements));
        }

        var events = history.Entries.OfType<Event>();
        reached.Add("start", events.Count(happened => happened.What.EndsWith("serves", StringComparison.Ordinal)));
    }

    private static void AddHints(Tally reached, HintCounters hints)
    {
        reached.Add("hint stored", (int)hints.Stored);
        reached.Add("hint delivered", (int)hints[HintOutcome.Delivered]);
        reached.Add("hint overwritten", (int)hints[HintOutcome.Overwritten]);
        reached.Add("hint dropped", (int)hints.Dropped);
    }
}
