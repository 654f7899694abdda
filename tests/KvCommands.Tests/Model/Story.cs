using KvCommands.Tests.Model.Actors;
using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model;

/// <summary>
/// One seed. For 100 s of virtual time, followers, scheduled jobs and users run commands beside each other, among
/// clients and faults. Then the faults end, and each command must work.
/// </summary>
internal sealed class Story(Site site)
{
    private static readonly TimeSpan Length = TimeSpan.FromSeconds(100);

    /// <summary>Outlasts the views and the late requests of the commands that were killed.</summary>
    private static readonly TimeSpan LongestRecovery = TimeSpan.FromMinutes(6);

    private readonly Weather _weather = new(site);
    private readonly Upkeep _upkeep = new(site);
    private readonly StoreClock _storeClock = new(site);
    private readonly Undoing _undoing = new(site);
    private readonly Restoring _restoring = new(site);
    private readonly Transfers _transfers = new(site);

    /// <summary>Call it on a thread of its own, which becomes the scheduler's.</summary>
    public static Trace Play(int seed)
    {
        using var site = new Site(seed);
        var story = new Story(site).TellAsync();
        site.Trace.Watch(story);
        site.Scheduler.RunUntil(() => story.IsCompleted || site.Trace.Violation is not null);
        site.Trace.Close();
        return site.Trace;
    }

    private async Task TellAsync()
    {
        if (site.Dice.Chance(0.8))
            site.Clients.Fill();
        site.Clients.Start();
        site.Trace.Watch(_weather.RunAsync());
        for (var followers = site.Dice.Pick(1, 1, 1, 2); followers > 0; followers--)
            site.Trace.Watch(_upkeep.FollowAsync());

        await Task.WhenAll(
            RepeatAsync(40, _upkeep.SaveAsync, _upkeep.PruneAsync, _upkeep.ProbeAsync, _storeClock.CompareAsync),
            RepeatAsync(20, _undoing.UndoAsync, _undoing.UndoPrefixAsync, _undoing.RevertAsync),
            RepeatAsync(
                20, _restoring.RestoreAsync, _transfers.CopyAsync, _transfers.CopyAsync, _transfers.ExportToPipeAsync,
                _transfers.ExportToFileAsync));
        _weather.Calm();
        await RecoverAsync();
        foreach (var key in site.Keys.Take(3))
            await _undoing.HistoryAsync(key);
        await _upkeep.ProbeAsync();
        await site.Dice.Pick<Func<Task>>(
            _restoring.RestoreAsync, _upkeep.SaveAsync, _transfers.CopyAsync, _transfers.ExportToPipeAsync)();
    }

    private async Task RepeatAsync(int longestPause, params Func<Task>[] chores)
    {
        var dice = site.Dice.For("chores");
        while (site.Now < Scheduler.Start + Length)
        {
            await site.Scheduler.DelayAsync(dice.Seconds(0, longestPause));
            await dice.Pick(chores)();
        }
    }

    private async Task RecoverAsync()
    {
        var calmAt = site.Now;
        while (!site.Ledger.Points.Any(point => point.CompleteUntil > calmAt && site.Ledger.IsIntact(point))
            || site.Ring.Views.Open.Count(view => view.Kind != ViewKind.Cut) > 2)
        {
            site.Trace.Check(Promises.FollowerRuns, site.Now - calmAt < LongestRecovery ? null : "no point has come");
            await site.Scheduler.DelayAsync(TimeSpan.FromSeconds(2));
        }
    }
}
