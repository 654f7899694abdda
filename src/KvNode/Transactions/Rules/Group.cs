namespace KvNode.Transactions.Rules;

/// <summary>
/// Transactions of this node that share one <see cref="TransactionAttempt"/>, so that each key is read, locked and
/// settled once. To other nodes they are one transaction. docs/design/transactions.md has the rules and their reasons.
/// </summary>
internal sealed class Group
{
    /// <summary>How long one transaction may hold up an unrelated one, on fast links.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(100);

    private readonly KeyUses _keys = new();

    /// <summary>The keys that a transaction puts or deletes.</summary>
    private readonly HashSet<Key> _replaced = [];

    private readonly TimeSpan _formedAt;
    private readonly int _maxBytes;
    private int _bytes;

    /// <param name="maxBytes">See <see cref="NodeLimits.GroupBytes"/>.</param>
    public Group(QueuedTransaction first, TimeSpan now, int maxBytes)
    {
        _formedAt = now;
        _maxBytes = maxBytes;
        Add(first);
    }

    /// <summary>In the order of arrival.</summary>
    public List<QueuedTransaction> Transactions { get; } = [];

    /// <inheritdoc cref="TransactionAttempt.BusyKey"/>
    public Key? BusyKey { get; private set; }

    public static bool IsLarge(TransactionRequest request, int maxBytes) =>
        request.Operations.Count > TransactionRequest.MaxOperations / 2
        || request.Operations.Sum(operation => (long)operation.Key.Utf8.Length + operation.Value.Length) > maxBytes / 2;

    public bool CountsAsWriting(TimeSpan now) => Transactions[0].IsOrdinaryWriter && now - _formedAt < MaxDelay;

    public bool TryAdd(QueuedTransaction transaction)
    {
        if (!Suits(transaction) || WouldBeSealedOut(transaction) || !HasRoomFor(transaction))
            return false;
        Add(transaction);
        return true;
    }

    /// <summary>Makes one attempt. Each transaction whose deadline passes meanwhile is answered then.</summary>
    /// <param name="leave">Is called once the keys are free for the next group, which also gets the transactions
    /// without an answer. The task ends later, when the slot is free.</param>
    public async Task RunAsync(IProcedureHost host, Action leave)
    {
        // If the clock gives no version, any age will do: the ballots fail for the same reason, and report it.
        var age = host.Clock.TryNext(out var version) ? version : new Version(ulong.MaxValue);
        Transactions.ForEach(transaction => transaction.Age ??= age);
        var roster = new Roster(Transactions, host);
        var timeout = Transactions.Max(transaction => transaction.Request.Timeout);
        _ = roster.WatchDeadlinesAsync();
        var attempt = new TransactionAttempt(roster, new Registers(host, roster.Until));
        try
        {
            await attempt.RunAsync();
        }
        catch (StepFailedException failure)
        {
            roster.FailAll(failure, attempt.MayBeCommitted);
        }

        // The next group would only meet the intents that are left, so it waits a little for their removal.
        var cleanup = attempt.CleanUpAsync(Registers.ForCleanup(host, timeout));
        if (attempt.MayHaveIntents && roster.Until - host.Now is var left && left > TimeSpan.Zero)
            await Task.WhenAny(cleanup, host.PauseAsync(left < roster.MaxDelay ? left : roster.MaxDelay));
        roster.Close();
        BusyKey = attempt.BusyKey;
        leave();
        await cleanup;
        await Fork.WhenAll(roster.AllKeys.Select(key => key.Step));
    }

    /// <summary>
    /// A rival would have to wait for the group anyway. Any other transaction joins only its like, so that a reader
    /// needs no slot, and a sound transaction does not wait for a troubled one.
    /// </summary>
    private bool Suits(QueuedTransaction transaction)
    {
        var first = Transactions[0];
        if (first.Grouping == Grouping.Alone || transaction.Grouping == Grouping.Alone)
            return false;
        if (transaction.Writes && !first.Writes)
            return false;
        return _keys.HasRivalOf(transaction)
            || (transaction.Writes == first.Writes && transaction.Grouping == first.Grouping
                && Equals(transaction.Pivot, first.Pivot));
    }

    /// <summary>A key is put or deleted once in a group. A second writer gains only if it is refused.</summary>
    private bool WouldBeSealedOut(QueuedTransaction transaction) => transaction.Operations.Any(operation =>
        operation.Writes && _replaced.Contains(operation.Key) && (!operation.HasCondition || transaction.WasSealedOut));

    private bool HasRoomFor(QueuedTransaction transaction) => _bytes + BytesAddedBy(transaction) <= _maxBytes
        && _keys.Count + transaction.Operations.Count(one => !_keys.Contains(one.Key))
            <= TransactionRequest.MaxOperations;

    private int BytesAddedBy(QueuedTransaction transaction) =>
        transaction.Operations.Sum(one => one.Value.Length + (_keys.Contains(one.Key) ? 0 : one.Key.Utf8.Length));

    private void Add(QueuedTransaction transaction)
    {
        _bytes += BytesAddedBy(transaction);
        _keys.Add(transaction);
        _replaced.UnionWith(
            transaction.Operations.Where(one => one.Writes && one.Verb != TransactionVerb.Add).Select(one => one.Key));
        Transactions.Add(transaction);
    }
}
