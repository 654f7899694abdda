using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>The applications of a ring. They write at their own pace, and while it serves a command.</summary>
internal sealed class Clients(ModelRing ring, IReadOnlyList<string> keys, Scheduler scheduler, Dice dice)
{
    private readonly double _deletions = dice.Pick(0.1, 0.3);
    private readonly double _expiries = dice.Pick(0, 0, 0.1, 0.3);
    private int _values;

    /// <summary>From 0, for none, to 1: the chance of a write at each occasion.</summary>
    public double Activity { get; set; }

    /// <summary>The share of transactions among the writes.</summary>
    public double Transactions { get; set; }

    public void Start()
    {
        ring.Meanwhile = Act;
        Tick();
    }

    public void Fill()
    {
        foreach (var key in keys)
            ring.Apply(Draw(key));
    }

    public void Empty()
    {
        foreach (var key in keys.Where(key => ring.Read(key).Value is not null))
            ring.Apply(new(key, Value: null, ExpiresAt: null, Write.Client));
    }

    private void Tick()
    {
        Act();
        scheduler.After(dice.Seconds(0, 2), Tick);
    }

    private void Act()
    {
        if (!dice.Chance(Activity))
            return;
        if (!dice.Chance(Transactions))
        {
            ring.Apply(Draw(dice.Pick(keys)));
            return;
        }

        var writes = keys.OrderBy(_ => dice.Below(1000)).Take(dice.Pick(2, 2, 3)).Select(Draw).ToList();
        ring.Begin(writes, commits: dice.Chance(0.95), dice.Seconds(0, dice.Pick(0.01, 0.5)));
    }

    /// <summary>Each value is written once, so it tells which write a command has seen.</summary>
    private Write Draw(string key)
    {
        if (ring.Read(key).Value is not null && dice.Chance(_deletions))
            return new(key, Value: null, ExpiresAt: null, Write.Client);
        var end = DateTimeOffset.FromUnixTimeMilliseconds(
            (scheduler.Now + dice.Seconds(1, 90)).ToUnixTimeMilliseconds());
        return new(key, $"{ring.Name[0]}{++_values}", dice.Chance(_expiries) ? end : null, Write.Client);
    }
}
