namespace KvNode.Transactions.Rules;

/// <summary>Finds out the outcomes of the transactions that one request meets, and remembers them.</summary>
internal sealed class Outcomes(Registers registers)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(64);

    private readonly IProcedureHost _host = registers.Host;
    private readonly Dictionary<Intent, Task<Outcome>> _known = [];

    private enum MaxDelay
    {
        /// <summary>The caller is the older transaction.</summary>
        None,

        /// <summary>For <see cref="LeastWait"/>.</summary>
        Least,

        /// <summary>For half of the time that is left, if that is longer.</summary>
        Half,
    }

    /// <summary>
    /// Waits for a running transaction for half of the time that is left, but at least for <see cref="LeastWait"/>, and
    /// then aborts it. If time runs out first, the host does so later. A caller with intents of its own aborts a
    /// younger transaction at once (wound-wait), so no two wait for each other.
    /// </summary>
    /// <param name="own">The intent of the calling transaction; null = the caller has none.</param>
    public Task<Outcome> LearnAsync(Intent intent, Intent? own)
    {
        if (!_known.TryGetValue(intent, out var outcome))
            _known[intent] = outcome = AwaitAsync(intent, own?.Age < intent.Age ? MaxDelay.None : MaxDelay.Half);
        return outcome;
    }

    /// <summary>Does the work of <see cref="IProcedureHost.AbortLater"/>.</summary>
    public async Task AbortIfStalledAsync(Intent intent)
    {
        try
        {
            await AwaitAsync(intent, MaxDelay.Least);
        }
        catch (StepFailedException)
        {
            // The slot has no majority. The next request that meets the intent reports that, and tries again.
        }
    }

    /// <summary>
    /// A healthy transaction commits within five round trips of writing its intents, and usually within two. The rest
    /// allows for a ballot that is repeated, and the second for disks and busy CPUs.
    /// </summary>
    private static TimeSpan LeastWait(TimeSpan roundTrip) => TimeSpan.FromSeconds(1) + (8 * roundTrip);

    private async Task<Outcome> AwaitAsync(Intent intent, MaxDelay maxDelay)
    {
        var slot = HiddenKeys.Slot(intent.Slot);
        var began = _host.Now;
        // The quickest read counts, since one that was held up would extend the wait eightfold.
        TimeSpan? quickest = null;
        try
        {
            var abortAt = maxDelay == MaxDelay.Half ? began + (registers.TimeLeft / 2) : began;
            for (var pause = FirstPause; ; pause = pause < LongestPause ? 2 * pause : pause)
            {
                var askedAt = _host.Now;
                var record = await registers.ReadAsync(slot);
                if (record?.Tag != intent.Id)
                    return Outcome.Of(intent, Commit.In(record));
                var roundTrip = _host.Now - askedAt;
                var left = registers.TimeLeft;
                quickest = quickest < roundTrip ? quickest : roundTrip;
                var isYoung = maxDelay != MaxDelay.None && _host.Now - began < LeastWait(quickest.Value);
                // An abort takes two round trips. With less time left, it would not finish, and only delay the commit.
                var waits = isYoung || _host.Now + pause + roundTrip < abortAt || left < 2 * roundTrip;
                if (waits && !_host.HasLostCoordinator(intent))
                    await _host.PauseAsync(pause < left ? pause : left);
                else if (await TryAbortAsync(slot, intent))
                    return Outcome.Aborted(intent);
            }
        }
        catch (StepFailedException) when (maxDelay != MaxDelay.Least)
        {
            _host.AbortLater(intent, 2 * LeastWait(quickest ?? TimeSpan.Zero));
            throw;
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
