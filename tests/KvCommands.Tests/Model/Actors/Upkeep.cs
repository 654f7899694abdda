using KvCommands.Snapshots.Archive;
using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>What keeps the place up to date: followers, and scheduled saves, prunes and probes.</summary>
internal sealed class Upkeep
{
    private readonly Site _site;
    private readonly Dice _dice;

    public Upkeep(Site site)
    {
        (_site, _dice) = (site, site.Dice.For("upkeep"));
        site.Ledger.Added += JudgeBackup;
        site.Bucket.Deleting += JudgeRemoval;
    }

    /// <summary>Starts a follower, and again whenever it is killed.</summary>
    public async Task FollowAsync()
    {
        var settings = new FollowSettings(Prefix: "", _site.Limits.KeepFor, SnapshotEvery: _dice.Seconds(15, 90))
        {
            FileLength = _dice.Pick(500, 5000),
        };
        while (true)
        {
            var process = _site.Start("follow", _dice.Pick(0, 0.03));
            var follower = process.NewFollower(_site.Ring, settings);
            _site.Scheduler.After(_dice.Seconds(5, 180), () => _site.Trace.Watch(StopAsync(process, follower)));
            var code = await process.RunAsync($"{settings}", () => follower.RunAsync(CancellationToken.None));
            _site.Trace.Check(Promises.FollowerRuns, code is null ? null : $"it exits with {code}");
            await _site.Scheduler.DelayAsync(_dice.Seconds(0, _dice.Pick(3, 3, 80)));
        }
    }

    public async Task SaveAsync()
    {
        var save = _site.Start("save", _dice.Pick(0, 0.1));
        var code = await save.RunAsync($"{_site.Limits}", () => save.SaveAsync(_site.Ring, _site.Limits, id =>
            _site.Trace.Check(
                Promises.SaveIsStored, _site.Ledger.All.Any(backup => backup.Id == id) ? null : $"{id} is not there")));
        _site.RequireSuccessIfCalm(save, code);
    }

    public async Task PruneAsync()
    {
        if (_site.Limits.KeepsAll)
            return;
        var prune = _site.Start("prune", _dice.Pick(0, 0.2));
        await prune.RunAsync($"{_site.Limits}", () => prune.Prune(_site.Limits));
    }

    public async Task ProbeAsync()
    {
        var probe = _site.Start("probe");
        var maxLag = TimeSpan.FromSeconds(_site.IsCalm ? 60 : _dice.Pick(10, 60));
        var intact = _site.Ledger.Points.Where(_site.Ledger.IsIntact).ToList();
        var code = await probe.RunAsync($"--max-lag {maxLag}", () => probe.Probe(maxLag));
        var isRecent = intact.Concat(_site.Ledger.Points.Where(_site.Ledger.IsIntact))
            .Any(point => point.CompleteUntil >= probe.StartedAt - maxLag);
        _site.Trace.Check(Promises.Probe, code != 0 || isRecent ? null : "there is none");
        _site.RequireSuccessIfCalm(probe, code);
    }

    /// <summary>By SIGKILL or SIGTERM.</summary>
    private async Task StopAsync(Process process, Follower follower)
    {
        if (_site.IsCalm || process.Life.IsOver)
            return;
        var signalledAt = _site.Now.AddMilliseconds(-1);
        if (_dice.Chance(0.6) && await follower.StoreLastPointAsync())
        {
            var isStored = _site.Ledger.Points.Any(point => point.CompleteUntil >= signalledAt);
            _site.Trace.Check(
                Promises.LastPoint, isStored ? null : $"none is complete until {Trace.Show(signalledAt)}");
        }

        process.Life.Kill();
    }

    private void JudgeBackup(Backup backup)
    {
        var reading = Reading.Of(_site.Ring, backup);
        _site.Trace.Check(
            Promises.BackupIsCurrent, reading.FindWrongValue() is { } wrong ? $"{backup}: {wrong}" : null);
        _site.Trace.Check(Promises.BackupIsWhole, reading.FindSplit() is { } split ? $"{backup}: {split}" : null);
    }

    private void JudgeRemoval(string id, DateTimeOffset listedAt)
    {
        var check = new RetentionCheck(_site.Ledger, _site.Limits);

        // A save that is told to give up its snapshot has never reported it. Damage may follow a command's checks.
        if (_site.Bucket.Read(id, SnapshotNames.Abandoned) is null && !_site.Bucket.WasDamaged)
            _site.Trace.Check(Promises.Retention, check.FindLoss(id, listedAt, _site.Now));
    }
}
