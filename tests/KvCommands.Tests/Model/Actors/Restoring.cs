using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>A user who restores into a new ring, and resumes as the command advises.</summary>
internal sealed class Restoring(Site site)
{
    private readonly Dice _dice = site.Dice.For("restoring");

    public async Task RestoreAsync()
    {
        var settings = new RestoreSettings(_dice.Pick("", Site.Prefix), Destination.DrawMode(_dice));
        var destination = new Destination(site, _dice, settings.Existing);
        var frailty = _dice.Pick(0, 0, 0.5);

        // Keeping progress costs a real disk's time.
        var state = frailty > 0 && !site.IsCalm ? site.PathOf(destination.Ring.Name) : null;
        (string? Id, DateTimeOffset? At) wanted = (null, _dice.Chance(0.3) ? null : site.DrawTime(_dice));
        for (var attempt = 0; attempt < 3; attempt++)
        {
            var restore = site.Start("restore", frailty / (attempt + 1));
            var choice = new ChoiceCheck(site.Ledger, restore.Store, wanted.At, site.Trace);
            var code = await restore.RunAsync(
                $"--id {wanted.Id} --at {Trace.Show(wanted.At)} {settings.Existing}, resume: {settings.Resume}",
                () => restore.RestoreAsync(destination.Ring, wanted, settings, state, choice.Take));
            if (wanted.At is null && (choice.Chosen is null || site.Ledger.IsIntact(choice.Chosen)))
                site.RequireSuccessIfCalm(restore, code);
            if (choice.Chosen is not { } backup)
                break;

            destination.JudgeWrites();
            if (code == 0)
            {
                site.Trace.Check(Promises.RestoreIsComplete, FindMissing(destination, backup, settings.Prefix));
                destination.JudgeTransactions();
            }

            if (code == 0 || state is null)
                break;
            (wanted, settings) = ((backup.Id, backup.Point), settings with { Resume = true });
        }

        destination.Close();
    }

    private string? FindMissing(Destination destination, Backup backup, string prefix)
    {
        var written = destination.Written();
        var wanted = backup.Entries.Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal))
            .ToDictionary();
        return wanted.Keys.Union(written.Keys).Where(key => !destination.IsLeftToClients(key)).FirstOrDefault(key =>
            !Reading.Matches(
                written.GetValueOrDefault(key), wanted.GetValueOrDefault(key)?.Value,
                wanted.GetValueOrDefault(key)?.ExpiresAt, site.Now)) is { } wrong
            ? $"{wrong} is {written.GetValueOrDefault(wrong)}, but {wanted.GetValueOrDefault(wrong)} in {backup}"
            : null;
    }
}
