using KvHistory.Transactions;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks that the replicas bear out what a transaction has read and locked. A key that is not verified, or is read
/// from too few replicas, harms a client only if a write slips in at just that moment.
/// </summary>
/// <param name="copies">Of each key.</param>
internal sealed class TransactionReadChecker(RingLedger ledger, Quorums quorums, Tally reached, int copies)
{
    /// <summary>
    /// A quorum answers for each key that decides a transaction. If it is acknowledged, a majority shows one
    /// coordinator each key as the transaction has found or locked it. Once all keys have had that, and before the
    /// commit, a majority shows it again. One key, the pivot, may lack that second look.
    /// </summary>
    public IEnumerable<string> Of(IEnumerable<RecordedCall> calls) =>
        from call in calls
        where call is { Kind: CallKind.Transaction, IsDecided: true }
        let lack = LackOf(call)
        where lack is not null
        select $"{call}, but {lack}";

    private string? LackOf(RecordedCall call)
    {
        reached.Add("replica: transaction judged");
        var deciding = call.Parts.Where(part => call.IsAcknowledged || part.HasFailed);
        if (deciding.FirstOrDefault(part => !HasQuorum(call, part)) is { } lone)
            return $"no quorum of the owners of '{lone.Key}' has answered meanwhile, under one placement";
        if (!call.IsAcknowledged)
            return null;
        var committedAt = call.Parts.Where(part => part is { IsWrite: true, Tag: not null })
            .SelectMany(CommitsOf).Min(write => (long?)write.Source.Order) ?? long.MaxValue;
        var keys = call.Parts.Select(part => AnswersOf(call, part, committedAt)).ToList();
        if (keys.Find(key => FirstMajority(key, asker: null, after: 0) is null) is { } unseen)
            return $"no majority of the owners of '{unseen.Key}' has shown it so meanwhile";
        var askers = keys[0].Versions.SelectMany(answers => answers).Select(answer => answer.Asker).OfType<string>();
        return askers.Distinct().Any(asker => AreVerified(keys, asker))
            ? null
            : "no majorities have shown its keys again once all were read or locked";
    }

    private bool HasQuorum(RecordedCall call, KeyPart part) => Key.Of(part.Key) is var key
        && quorums.IsQuorum(ledger.Answers.Between(key, call.Start, call.End), key.Partition, copies);

    /// <summary>A sum that its group has added to has no tag, so any commit may be its own.</summary>
    private IEnumerable<CommittedWrite> CommitsOf(KeyPart part) => ledger.Commits[Key.Of(part.Key)]
        .Where(write => write.Tag.Value == part.Tag || part is { IsWrite: true, Tag: null });

    /// <summary>An intent stands for what its commit writes, whichever transaction that is of.</summary>
    private KeyAnswers AnswersOf(RecordedCall call, KeyPart part, long committedAt)
    {
        var key = Key.Of(part.Key);
        var intents = CommitsOf(part).Select(write => write.Slot.Transaction).ToHashSet();
        var versions = ledger.Shown.Between(key, call.Start, call.End)
            .Concat(ledger.Taken.Between(key, call.Start, call.End))
            .Where(row => row.Source.Order < committedAt).OrderBy(row => row.Source.Order)
            .GroupBy(row => row.Version).Where(version => version.Any(Fits));
        return new KeyAnswers(key, [.. versions.Select(version => version.Select(row => row.Source).ToList())]);

        bool Fits(Sighting row) => (row.Intent is { } intent && intents.Contains(intent.Id))
            || (!part.IsWrite && (part.Tag is null ? row.MayBeAbsent : row.Tag.Value == part.Tag));
    }

    private bool AreVerified(List<KeyAnswers> keys, string asker)
    {
        var firstLooks = keys.ToDictionary(key => key, key => FirstMajority(key, asker, after: 0));
        return !firstLooks.ContainsValue(null) && keys.Exists(pivot =>
        {
            var others = keys.FindAll(key => key != pivot);
            var takesEffect = others.Max(key => firstLooks[key]) ?? 0;
            return others.TrueForAll(key => FirstMajority(key, asker, takesEffect) is not null);
        });
    }

    /// <param name="asker">Null = any one coordinator.</param>
    /// <param name="after">Only answers with a higher <see cref="Source.Order"/> count.</param>
    /// <returns>The order of the first answer that completes a majority for one version; null if none does.</returns>
    private long? FirstMajority(KeyAnswers key, string? asker, long after) => key.Versions.Min(version =>
    {
        var answers = version.FindAll(answer => answer.Order > after && (asker is null || answer.Asker == asker));
        return answers.Where((_, last) => quorums.IsMajority(answers.Take(last + 1), key.Key.Partition, copies))
            .FirstOrDefault()?.Order;
    });

    /// <param name="Versions">The answers for each version that fits the transaction's result, in their order.</param>
    private sealed record KeyAnswers(Key Key, List<List<Source>> Versions);
}
