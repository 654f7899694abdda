using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>Changes the clients' load and the faults from time to time.</summary>
internal sealed class Weather(Site site)
{
    private readonly Dice _dice = site.Dice.For("weather");

    public async Task RunAsync()
    {
        var faultRate = _dice.Pick(0, 0.01, 0.05);
        var firstTransaction = site.Now + _dice.Pick(TimeSpan.Zero, _dice.Seconds(0, 60), _dice.Seconds(0, 150));
        while (!site.IsCalm)
        {
            site.Network.FaultRate = _dice.Pick(0, faultRate);
            site.Bucket.Conditions.FaultRate = _dice.Pick(0, faultRate);
            site.Clients.Activity = _dice.Pick(0, 0.05, 0.2, 0.5);
            site.Clients.Transactions = site.Now < firstTransaction ? 0 : _dice.Pick(0.2, 0.5, 1);
            await site.Scheduler.DelayAsync(_dice.Seconds(1, 25));
            if (!site.IsCalm && _dice.Chance(4 * faultRate))
                await _dice.Pick<Func<Task>>(RingOutageAsync, StoreOutageAsync, ChangeMembers, CloseViews)();
            if (!site.IsCalm && _dice.Chance(0.02))
                _dice.Pick<Action>(CutFile, site.Clients.Empty)();
        }
    }

    public void Calm()
    {
        site.IsCalm = true;
        site.Trace.Add("weather", "The faults end.");
        site.Clients.Activity = 0;
        foreach (var conditions in new[] { site.Network, site.Bucket.Conditions })
            (conditions.FaultRate, conditions.IsDown) = (0, false);
    }

    private Task RingOutageAsync() => OutageAsync("ring", site.Network);

    private Task StoreOutageAsync() => OutageAsync("store", site.Bucket.Conditions);

    private async Task OutageAsync(string name, Conditions conditions)
    {
        var length = _dice.Seconds(1, _dice.Pick(10, 80));
        site.Trace.Add("weather", $"The {name} is down for {length.TotalSeconds:0} s.");
        conditions.IsDown = true;
        await site.Scheduler.DelayAsync(length);
        conditions.IsDown = false;
    }

    private Task ChangeMembers()
    {
        site.Trace.Add("weather", "The members change, so no watch can resume.");
        site.Ring.Log.Lose();
        return Task.CompletedTask;
    }

    private void CutFile()
    {
        if (site.Ledger.Points.LastOrDefault() is not { } point)
            return;
        var (folder, name) = _dice.Pick(point.Files);
        site.Trace.Add("weather", $"{folder}/{name} is cut in half.");
        site.Bucket.CutInHalf(folder, name);
    }

    private Task CloseViews()
    {
        site.Trace.Add("weather", "A transaction vetoes the open views.");
        foreach (var view in site.Ring.Views.Open.ToList())
            site.Ring.Views.Close(view.Id);
        return Task.CompletedTask;
    }
}
