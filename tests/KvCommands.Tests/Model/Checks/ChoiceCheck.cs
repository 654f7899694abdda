using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Checks;

/// <summary>Judges which point a command takes. Make it before the command starts.</summary>
/// <param name="at">Null for the newest.</param>
internal sealed class ChoiceCheck(Ledger ledger, StoreLink store, DateTimeOffset? at, Trace trace)
{
    private readonly List<Backup> _offered = [.. ledger.Points.Where(point => !(point.Point > at))];

    /// <summary>Null until the command has chosen.</summary>
    public Backup? Chosen { get; private set; }

    /// <param name="name">A <see cref="Backup.Name"/>.</param>
    public void Take(string name)
    {
        var chosen = Chosen = ledger.All.First(backup => backup.Name == name);

        // Only a file that could be read shows that an earlier point is the more complete.
        var better = _offered.Where(rival => ledger.IsIntact(rival) && (rival.Point > chosen.Point || !store.HasFailed))
            .FirstOrDefault(rival => rival.Point == at || rival.CompleteUntil > chosen.CompleteUntil);
        trace.Check(Promises.Choice, chosen switch
        {
            { Point: null } => at is null ? null : $"for {Trace.Show(at)} it takes {chosen}",
            _ when chosen.Point == at => null,
            _ when chosen.Point > at => $"for {Trace.Show(at)} it takes {chosen}",
            _ => better is null ? null : $"for {Trace.Show(at)} it takes {chosen} instead of {better}",
        });
    }
}
