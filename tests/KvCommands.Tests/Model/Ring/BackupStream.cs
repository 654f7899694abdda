using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>
/// A watch with <c>backup=1</c>, as docs/design/archive.md describes it. It reads the changed keys one by one, so its
/// events skip values and split transactions.
/// </summary>
internal sealed class BackupStream(ModelRing ring, string prefix, EventPipe events, Scheduler scheduler, Dice dice)
{
    private static readonly TimeSpan CutInterval = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, Write> _sent = [];
    private DateTimeOffset _cutAt;
    private string? _view;

    public async Task RunAsync(string? position)
    {
        var resumed = ring.Log.Resume(position, scheduler.Now);
        var (epoch, cursor) = (ring.Log.Epoch, resumed ?? ring.Log.End);
        ring.Note(resumed is null ? "begins a watch with a reset" : "resumes a watch");
        if (resumed is null)
        {
            events.Send("reset", new { }, id: "");
            await SendAsync(ring.KeysWithIntents);
        }

        for (var isFirst = true; IsAlive(epoch); isFirst = false)
        {
            var cut = isFirst ? null : TryCut();
            var keys = ring.Log.Poll(cursor, scheduler.Now);
            cursor += keys.Count;
            var id = ring.Log.PositionOf(cursor);
            await SendAsync(keys);
            if (isFirst || keys.Count > 0 || cut is not null || dice.Chance(0.3))
                events.Send("synced", new { at = scheduler.Now.ToUnixTimeMilliseconds(), cut }, id);
            await scheduler.DelayAsync(dice.Seconds(0.05, keys.Count > 0 || cut is not null ? 0.3 : 1.5));
        }

        ring.Views.Close(_view);
        events.End();
    }

    private bool IsAlive(int epoch) => events.IsOpen && epoch == ring.Log.Epoch && !ring.Conditions.IsDown
        && !dice.Chance(ring.Conditions.FaultRate / 5);

    /// <returns>Null if none is due, the last one is still open, or the ring has no view to spare.</returns>
    private object? TryCut()
    {
        if (ring.Views.TryRenew(_view) || scheduler.Now - _cutAt < CutInterval)
            return null;
        _cutAt = scheduler.Now;
        _view = ring.HasTransactions ? ring.Views.TryOpen(prefix, ViewKind.Cut)?.Id : null;
        return ring.HasTransactions && _view is null
            ? null
            : new { completeUntil = _cutAt.ToUnixTimeMilliseconds(), view = _view };
    }

    private async Task SendAsync(IEnumerable<string> keys)
    {
        foreach (var key in keys.Distinct().Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).ToList())
        {
            await scheduler.DelayAsync(dice.Seconds(0, 0.02));
            if (dice.Chance(0.2))
                ring.Meanwhile();
            var write = ring.Read(key);
            if (_sent.GetValueOrDefault(key) != write)
                events.Send(write.Value is null ? "delete" : "put", Answers.Entry(_sent[key] = write));
        }
    }
}
