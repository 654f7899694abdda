using KvCommands.Snapshots.Archive;
using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>A user who looks for a mistake, and reverts it.</summary>
internal sealed class Undoing(Site site)
{
    private readonly Dice _dice = site.Dice.For("undoing");

    public async Task<List<KeyState>> HistoryAsync(string key)
    {
        var history = site.Start("history");

        // A history may fail if files are pruned under it.
        history.Store.IsInstant = site.IsCalm;
        List<KeyState> rows = [];
        var code = await history.RunAsync(key, () => rows = history.History(key));
        rows.ForEach(row => history.Life.Note($"prints: {HistoryCheck.Show(row)}"));
        new HistoryCheck(site.Ring, site.Ledger, key, site.Trace).Judge(rows);
        site.RequireSuccessIfCalm(history, code);
        return rows;
    }

    public async Task UndoAsync()
    {
        var rows = await HistoryAsync(_dice.Pick(site.Keys));
        var times = rows.Select(row => row.UndoAt).OfType<DateTimeOffset>().ToList();
        if (times.Count > 0)
            await RevertAsync(times[_dice.Below(Math.Min(times.Count, 3))]);
    }

    public async Task UndoPrefixAsync()
    {
        var (history, since) = (site.Start("history"), _dice.Chance(0.5) ? site.DrawTime(_dice) : null);
        List<PointSummary> rows = [];
        await history.RunAsync(
            $"--prefix --since {Trace.Show(since)}", () => rows = history.History(Site.Prefix, since));
        site.Trace.Check(Promises.PrefixHistory, new PrefixHistoryCheck(site.Ledger, Site.Prefix).FindFault(rows));
        if (rows.Count > 0)
            await RevertAsync(_dice.Pick(rows).UndoAt);
    }

    public Task RevertAsync() => site.DrawTime(_dice) is { } at ? RevertAsync(at) : Task.CompletedTask;

    /// <summary>After a failure, the user repeats it.</summary>
    private async Task RevertAsync(DateTimeOffset at)
    {
        for (var attempt = 0; attempt < 3; attempt++)
        {
            var revert = site.Start("revert", _dice.Pick(0, 0, 0.3));
            var choice = new ChoiceCheck(site.Ledger, revert.Store, at, site.Trace);
            var code = await revert.RunAsync(
                $"--at {Trace.Show(at)}", () => revert.RevertAsync(site.Ring, Site.Prefix, at, choice.Take));
            if (choice.Chosen is not { } point)
                return;

            var check = new RevertCheck(site.Ring, Site.Prefix, point, revert.Life.Name, revert.StartedAt, site.Now);
            site.Trace.Check(Promises.RevertSpares, check.FindTrespass());
            if (code != 0)
                continue;
            site.Trace.Check(Promises.RevertIsComplete, check.FindUnreverted());
            site.Trace.Check(Promises.RevertIsWhole, check.FindSplit());
            return;
        }
    }
}
