using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>Asks the same questions of a place twice at one instant, with two errors of the store's clock.</summary>
internal sealed class StoreClock(Site site)
{
    private readonly Dice _dice = site.Dice.For("store clock");

    public Task CompareAsync()
    {
        var (own, other) = (site.Bucket.ClockError, TimeSpan.FromMinutes(_dice.Pick(-1000, -2, 2, 1000)));
        var (at, maxLag) = (site.DrawTime(_dice), _dice.Seconds(5, 60));
        var (withOther, withOwn) = (Ask(other, at, maxLag), Ask(own, at, maxLag));
        site.Trace.Check(
            Promises.StoreClock, withOwn == withOther ? null : $"{withOwn}, but with {other}: {withOther}");
        return Task.CompletedTask;
    }

    private static string ResultOf(Func<string?> command)
    {
        try
        {
            return command() ?? "none";
        }
        catch (Exception e) when (e is CommandFailure or IOException or InvalidDataException)
        {
            return e.Message;
        }
    }

    private string Ask(TimeSpan error, DateTimeOffset? at, TimeSpan maxLag)
    {
        site.Bucket.ClockError = error;
        var process = site.Start("question");
        process.Store.IsInstant = true;
        var probe = ResultOf(() =>
        {
            process.Probe(maxLag);
            return "passes";
        });
        var point = ResultOf(() => SavedState.Find(process.Store, id: null, at, process.Progress.Note).Point?.Name);
        return $"the probe: {probe}; the point: {point}";
    }
}
