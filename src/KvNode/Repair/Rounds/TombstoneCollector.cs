using Akka.Event;
using KvMessages.Repair;
using KvNode.Repair.Exchange;

namespace KvNode.Repair.Rounds;

/// <summary>Removes this node's tombstones below <see cref="RepairMark.Settled"/>.</summary>
internal sealed class TombstoneCollector(RepairContext repair, TimeSpan grace) : UntypedActor, IWithTimers
{
    public const string Name = "tombstones";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly (Version Below, long At)[] _collected = new (Version, long)[Key.Partitions];

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => PollAgain();

    protected override void OnReceive(object message) => RunTask(async () =>
    {
        try
        {
            await CollectAsync([.. Enumerable.Range(0, Key.Partitions).Where(IsDue)]);
        }
        catch (RepairException e)
        {
            _log.Warning(RepairEvents.TombstonesStay, e.Message);
        }

        PollAgain();
    });

    private void PollAgain() => Timers.StartSingleTimer(
        Name, new Poll(), TimeSpan.FromTicks(Math.Min(Horizon.Step(grace).Ticks, repair.Settings.RetryAfter.Ticks)));

    /// <summary>A value that expires leaves a tombstone of its own age, so time alone makes a partition due.</summary>
    private bool IsDue(int partition)
    {
        var (settled, (below, at)) = (repair.Marks.Of(partition).Settled, _collected[partition]);
        return settled > Version.None && (settled > below || repair.Node.Time.GetElapsedTime(at) >= grace);
    }

    private async Task CollectAsync(int[] partitions)
    {
        if (partitions.Length == 0)
            return;
        var caller = new Caller(repair, repair.Ring);
        var throttle = new Throttle(long.MaxValue, repair.Settings.TimeShare, repair.Node);
        var roots = await caller.AskAsync<Roots>([new RepairCall(repair.Self, new ReadRoots(partitions))]);
        foreach (var (partition, summary) in partitions.Zip(roots[0].Partitions))
        {
            if (summary.Root.Tombstones > 0)
                await CollectAsync(caller, throttle, partition, summary.Mark.Settled);
            _collected[partition] = (summary.Mark.Settled, repair.Node.Time.GetTimestamp());
        }
    }

    private async Task CollectAsync(Caller caller, Throttle throttle, int partition, Version below)
    {
        var copier = new EntryCopier(repair, caller);
        for (Stamps? page = null; page?.IsLast != true;)
        {
            var next = new ReadStamps(partition, PartitionExchange.AllBuckets, page?.Entries[^1].Key);
            page = (await caller.AskAsync<Stamps>([new RepairCall(repair.Self, next)]))[0];
            var purges = page.Entries.Where(digest => digest.IsTombstone && digest.Version < below)
                .Select(digest => new RepairCall(repair.Self, new PurgeReplica(digest.Key, digest.Version)));
            foreach (var batch in purges.Chunk(repair.Settings.Batch))
                await copier.PurgeAsync(batch);
            await throttle.PayAsync(0);
        }
    }

    private sealed record Poll;
}
