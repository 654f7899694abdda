using System.Text.Json.Nodes;
using KvCommands.Copies;
using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>A user who copies and exports, and after an interruption goes on as the manual says.</summary>
internal sealed class Transfers(Site site)
{
    private readonly Dice _dice = site.Dice.For("transfers");

    public async Task CopyAsync()
    {
        var settings = new CopySettings(Destination.DrawMode(_dice));
        var destination = new Destination(site, _dice, settings.Existing);
        var (startedAt, frailty) = (site.Now, _dice.Pick(0, 0.9, 0.9));
        for (var attempt = 0; attempt < 3; attempt++)
        {
            var copy = site.Start("copy", attempt == 0 ? frailty : frailty / 5);
            var code = await copy.RunAsync(
                $"to {destination.Ring.Name} {settings.Existing}, resume: {settings.Resume}",
                () => copy.CopyAsync(site.Ring, destination.Ring, Site.Prefix, settings));
            site.RequireSuccessIfCalm(copy, code);
            destination.JudgeWrites();
            if (code == 0)
            {
                JudgeCopy(destination, settings.Existing, startedAt, copy.StartedAt);
                break;
            }

            await site.Scheduler.DelayAsync(_dice.Seconds(0, 15));
            settings = settings with { Resume = settings.Existing != ExistingKeys.Keep };
        }

        destination.Close();
    }

    public async Task ExportToFileAsync()
    {
        var (path, startedAt) = (site.PathOf($"{site.Now.UtcTicks}.jsonl"), site.Now);
        for (var attempt = 0; attempt < 3; attempt++)
        {
            var (export, resume) = (site.Start("export", _dice.Pick(0, 1.0)), attempt > 0);
            var code = await export.RunAsync(
                $"to a file, resume: {resume}", () => export.ExportAsync(site.Ring, Site.Prefix, path, resume));
            site.RequireSuccessIfCalm(export, code);

            // A kill may come after the file is complete.
            if (code == 0 || File.Exists(path))
            {
                JudgeExport(File.ReadAllText(path), startedAt);
                return;
            }
        }
    }

    public async Task ExportToPipeAsync()
    {
        var export = site.Start("export");
        using var pipe = new MemoryStream();
        var code = await export.RunAsync("to a pipe", () => export.ExportAsync(site.Ring, Site.Prefix, pipe));
        site.RequireSuccessIfCalm(export, code);
        if (code == 0)
            JudgeExport(Encoding.UTF8.GetString(pipe.ToArray()), export.StartedAt);
    }

    private void JudgeCopy(
        Destination destination, ExistingKeys mode, DateTimeOffset startedAt, DateTimeOffset resumedAt)
    {
        var keys = Reading.KeysOf(site.Ring, Site.Prefix)
            .FindAll(key => !destination.IsLeftToClients(key) && !destination.HasReplacedLeftover(key, resumedAt));
        var written = destination.Written().Where(entry => keys.Contains(entry.Key))
            .Where(entry => !(entry.Value.ExpiresAt <= site.Now)).ToDictionary();
        var reading = new Reading(site.Ring, keys, written, startedAt, site.Now);
        site.Trace.Check(Promises.CopyIsCurrent, reading.FindWrongValue());
        destination.JudgeTransactions();
        if (mode != ExistingKeys.Keep)
            site.Trace.Check(Promises.CopyIsWhole, reading.FindSplit());
    }

    private void JudgeExport(string text, DateTimeOffset startedAt)
    {
        var entries = text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonNode.Parse(line)!)
            .ToDictionary(line => (string)line["key"]!, Held.In);
        var reading = new Reading(site.Ring, Reading.KeysOf(site.Ring, Site.Prefix), entries, startedAt, site.Now);
        site.Trace.Check(Promises.ExportIsCurrent, reading.FindWrongValue());
        site.Trace.Check(Promises.ExportIsWhole, reading.FindSplit());
    }
}
