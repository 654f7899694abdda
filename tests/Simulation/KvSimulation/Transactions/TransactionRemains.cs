using KvNode.Transactions.Rules;
using KvSimulation.Clients;
using KvSimulation.Plans;

namespace KvSimulation.Transactions;

/// <summary>
/// Checks that a healed ring clears away what transactions have left, while no client reads their keys: commits, their
/// intents, and the images of closed views.
/// </summary>
/// <param name="ownersOf">The nodes that a key belongs to, by its <see cref="KeyNames">name</see>.</param>
internal sealed class TransactionRemains(
    SimulationWorld world, Cluster cluster, RunOptions options, Func<string, IReadOnlyList<int>> ownersOf)
{
    /// <summary>Remoting may not redial for as long as a clock was set back.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The writes of the commits that a majority was seen to hold.</summary>
    private readonly List<Entry> _committed = [];

    /// <summary>Whether to wait for the intents that the sweep removes: that would disturb a later repair.</summary>
    private bool AwaitsSweep => options.Members is not null;

    /// <exception cref="SimulationException">Something stays; the message says what.</exception>
    public void Await()
    {
        for (var end = world.Now + Patience; Look() is [_, ..] left; world.RunFor(LookInterval))
        {
            if (world.Now > end)
                throw new SimulationException($"after {Patience} of calm, {string.Join("; ", left.Take(5))}");
        }

        // A power failure may have taken the writes that settled a commit.
        if (cluster.Tails.TornFrom < long.MaxValue)
            return;
        var rows = new DurableRows(cluster, ownersOf);
        foreach (var written in _committed.Distinct().Where(rows.IsUnsettled))
            cluster.Answers.Object($"{written.Key}: the intent of {HeldEntry.Of(written)} has outlived its commit");
    }

    private List<string> Look()
    {
        CloseViews();
        var (all, rows) = (DurableRows.All(cluster).ToList(), new DurableRows(cluster, ownersOf));
        var commits = all.Select(row => row.Entry).Where(entry => IsCommit(entry) && rows.IsFirm(entry));
        _committed.AddRange(commits.SelectMany(entry => Commit.In(entry)!.Entries.Values));
        return [.. all.Where(row => IsLeft(row.Entry))
            .Select(row => $"n{row.Node} still has {row.Entry.Key}: {HeldEntry.Of(row.Entry)}")];
    }

    private bool IsLeft(Entry entry) => IsCommit(entry) || HeldEntry.IsImage(entry)
        || (AwaitsSweep && entry is { Intent: not null, ExpiresAt: not null });

    private static bool IsCommit(Entry entry) => HiddenKeys.IsSlot(entry.Key) && !entry.Value.IsEmpty;

    /// <summary>The views that savers have abandoned would take minutes to expire.</summary>
    private void CloseViews()
    {
        var newest = DurableRows.All(cluster).Select(row => row.Entry)
            .Where(entry => entry.Key.Equals(HiddenKeys.Views)).MaxBy(entry => entry.Version);
        foreach (var view in ViewList.In(newest).Open)
        {
            if (cluster.Members.FirstOrDefault() is not { } machine)
                return;
            var isDone = false;
            cluster.Reached.Add("snapshot: view abandoned");
            new OpenRequest(world, cluster, machine, _ => isDone = true)
                .Ask(Api.CloseView(view.Id, CloseTimeout), CloseTimeout);
            world.RunUntil(() => isDone, Patience);
        }
    }
}
