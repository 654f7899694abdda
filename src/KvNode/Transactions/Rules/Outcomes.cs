namespace KvNode.Transactions.Rules;

/// <summary>Finds out the outcomes of the transactions that one request meets, and remembers them.</summary>
internal sealed class Outcomes(Registers registers)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(64);

    private readonly IProcedureHost _host = registers.Host;
    private readonly Dictionary<Intent, Task<Outcome>> _known = [];

    /// <summary>
    /// Waits for a running transaction for at most half of the time that is left, and then aborts it. A caller with
    /// intents of its own aborts a younger transaction at once (wound-wait), so no two wait for each other.
    /// </summary>
    /// <param name="own">The intent of the calling transaction; null = the caller has none.</param>
    public Task<Outcome> LearnAsync(Intent intent, Intent? own)
    {
        if (!_known.TryGetValue(intent, out var outcome))
            _known[intent] = outcome = AwaitAsync(intent, isOlder: own?.Age < intent.Age);
        return outcome;
    }

    private async Task<Outcome> AwaitAsync(Intent intent, bool isOlder)
    {
        var slot = HiddenKeys.Slot(intent.Slot);
        var abortAt = isOlder ? _host.Now : _host.Now + (registers.TimeLeft / 2);
        for (var pause = FirstPause; ; pause = pause < LongestPause ? 2 * pause : pause)
        {
            var askedAt = _host.Now;
            var record = await registers.ReadAsync(slot);
            if (record?.Tag != intent.Id)
                return Outcome.Of(intent, Commit.In(record));
            // An abort takes two round trips. With less time left, it would not finish, and only delay the commit.
            var roundTrip = _host.Now - askedAt;
            var waits = _host.Now + pause + roundTrip < abortAt || registers.TimeLeft < 2 * roundTrip;
            if (waits && !_host.HasLostCoordinator(intent))
                await _host.PauseAsync(pause);
            else if (await TryAbortAsync(slot, intent))
                return Outcome.Aborted(intent);
        }
    }

    private async Task<bool> TryAbortAsync(Key slot, Intent intent)
    {
        if (await registers.WriteAsync(slot, Condition.Match(intent.Id), default) is not Written)
            return false;
        _host.Count(TransactionEvent.Abort);
        return true;
    }
}
