using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// While its node and a majority are healthy, a stream whose client reads promptly is neither reset nor ended, and
/// resumes from a recent token.
/// </summary>
internal sealed class WatchProgress(SimulationWorld world, Cluster cluster, RunOptions options)
{
    private static readonly TimeSpan Prompt = TimeSpan.FromMilliseconds(300);

    /// <summary>The time that a stream has to compare its copy with a node that has restarted.</summary>
    private static readonly TimeSpan Comparing = TimeSpan.FromSeconds(6);

    private readonly List<string> _objections = [];

    public IReadOnlyList<string> Objections => _objections;

    /// <param name="openedAt">When the stream began.</param>
    public void Synced(PlannedWatch watch, Machine machine, TimeSpan openedAt)
    {
        if (!IsDue(watch, machine, world.Now, out var faulty))
            return;
        var hasSeenRestart = cluster.Machines.Any(one => one.ServesSince > openedAt && !faulty.Contains(one.Number));
        cluster.Reached.Add(faulty.Count == 0 ? "progress: synced"
            : cluster.Health.AreOneZone(faulty) ? "progress: synced without a zone"
            : hasSeenRestart ? "progress: synced beside a fault after a restart"
            : "progress: synced beside a fault");
    }

    /// <param name="syncedAt">When the client got its token.</param>
    public void Resumed(PlannedWatch watch, Machine machine, TimeSpan syncedAt, bool isReset)
    {
        // A token dates from the start of its round, which is at most a timeout earlier.
        if (world.Now - syncedAt + watch.Timeout + options.IntentDelay >= machine.Watch.Linger
            || !IsDue(watch, machine, syncedAt, out _))
            return;
        cluster.Reached.Add("progress: resumed");
        if (isReset && !MayHaveLostWrites(syncedAt))
            Object(watch, machine, "reset on resume");
    }

    public void Reset(PlannedWatch watch, Machine machine)
    {
        if (IsDue(watch, machine, world.Now - options.Latencies.Round, out _) && !MayHaveLostWrites(world.Now))
            Object(watch, machine, "reset");
    }

    public void Ended(PlannedWatch watch, Machine machine, ClientReply reason)
    {
        if (IsDue(watch, machine, world.Now - watch.Timeout, out var faulty)
            && watch.Timeout >= options.IntentDelay
                + options.Latencies.Deadline(Latencies.PlainRounds, faulty.Count > 0))
            Object(watch, machine, $"ended by {reason}");
    }

    /// <summary>With <c>async</c> durability, a stream resets if a key's majority has restarted meanwhile.</summary>
    private bool MayHaveLostWrites(TimeSpan since)
    {
        var from = since - Comparing - options.Latencies.Recovery;
        var restarted = cluster.Machines.Count(one => one.HasRestarted && one.ServesSince > from);
        return options.HasAsyncDurability && 2 * restarted > options.Copies;
    }

    private bool IsDue(PlannedWatch watch, Machine machine, TimeSpan since, out IReadOnlyList<int> faulty)
    {
        faulty = cluster.Health.FaultySince(since);
        return watch.Pause <= Prompt && cluster.Health.ServesAllKeys(machine.Number, faulty);
    }

    private void Object(PlannedWatch watch, Machine machine, string how) => _objections.Add(
        $"{world.Now.TotalMilliseconds:F3} ms c{watch.Client} n{machine.Number}: a prompt watcher was {how}");
}
