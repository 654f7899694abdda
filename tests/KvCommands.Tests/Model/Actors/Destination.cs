using KvCommands.Tests.Model.Checks;
using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Runs;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Actors;

/// <summary>The new ring of a restore or a copy. Some have clients already.</summary>
internal sealed class Destination
{
    private readonly Site _site;
    private readonly ExistingKeys _mode;
    private readonly Clients _clients;

    public Destination(Site site, Dice dice, ExistingKeys mode)
    {
        (_site, _mode, Ring) = (site, mode, site.NewRing());
        _clients = new(Ring, site.Keys, site.Scheduler, dice.For("clients"))
        {
            Activity = !site.IsCalm && dice.Chance(0.25) ? 0.1 : 0,
            Transactions = dice.Pick(0, 0.7),
        };
        _clients.Start();
    }

    public ModelRing Ring { get; }

    public static ExistingKeys DrawMode(Dice dice) =>
        dice.Pick(ExistingKeys.Refuse, ExistingKeys.Refuse, ExistingKeys.Overwrite, ExistingKeys.Keep);

    /// <summary>What the commands have last written to each key, even if that has since expired or gone.</summary>
    public Dictionary<string, Held> Written() => Ring.Keys
        .Select(key => Ring.HistoryOf(key).LastOrDefault(write => write.Value is not null && write.IsOfCommand))
        .OfType<Write>().ToDictionary(write => write.Key, write => new Held(write.Value!, write.ExpiresAt));

    /// <summary>Whether <c>--no-overwrite</c> may have skipped it.</summary>
    public bool IsLeftToClients(string key) =>
        _mode == ExistingKeys.Keep && Ring.HistoryOf(key).Any(write => write.Author == Write.Client);

    /// <summary>Whether only an earlier run has written the key, and a client has replaced that value.</summary>
    public bool HasReplacedLeftover(string key, DateTimeOffset resumedAt) =>
        Ring.HistoryOf(key) is [.., { Author: Write.Client }] history
        && history.LastOrDefault(write => write.IsOfCommand)?.At < resumedAt;

    public void JudgeWrites()
    {
        var harm = Ring.Replacements.Where(pair => pair.Second.IsOfCommand)
            .Where(pair => pair.Second.Value is null
                || (_mode != ExistingKeys.Overwrite && pair.First.Value is not null))
            .Select(pair => $"{pair.Second} has replaced {pair.First}");
        _site.Trace.Check(Promises.ClientsValueStays, harm.FirstOrDefault());
    }

    /// <summary>Call it after exit code 0.</summary>
    public void JudgeTransactions()
    {
        if (_mode == ExistingKeys.Keep)
            return;
        var covered = Written().Where(entry => !(entry.Value.ExpiresAt <= _site.Now)).Select(entry => entry.Key);
        var undone = Ring.Replacements.Where(pair => pair.Second.IsOfCommand && pair.First.Transaction is not null)
            .ToLookup(pair => pair.First.Transaction, pair => pair.First);
        var splits = covered.Select(key => Ring.HistoryOf(key)[^1]).Where(write => undone.Contains(write.Transaction))
            .Select(standing => $"it has undone {undone[standing.Transaction].First()}, but left {standing}");
        _site.Trace.Check(Promises.WritesAreWhole, splits.FirstOrDefault());
    }

    public void Close() => _clients.Activity = 0;
}
