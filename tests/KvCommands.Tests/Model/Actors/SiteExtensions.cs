using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>What all the users of a site do alike.</summary>
internal static class SiteExtensions
{
    /// <returns>The time of a point, or one shortly before it; null while there is none.</returns>
    public static DateTimeOffset? DrawTime(this Site site, Dice dice) => site.Ledger.Points.ToList() is [_, ..] points
        ? dice.Pick(points.TakeLast(dice.Pick(2, 20)).ToList()).Point - dice.Pick(TimeSpan.Zero, dice.Seconds(0, 5))
        : null;

    public static void RequireSuccessIfCalm(this Site site, Process process, int? code) => site.Trace.Check(
        Promises.Recovery,
        code == 0 || !process.IsUndisturbed || site.Bucket.WasDamaged
            ? null
            : $"{process.Life.Name} exits with {code}");
}
