using KvHistory.Transactions;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks that nodes have acted on a transaction's outcome only once its slot had decided, and that the slot has
/// decided and forgotten only when it could. Such a mistake harms a client only if a coordinator dies, or a snapshot
/// begins, at just that moment.
/// </summary>
/// <param name="copies">Of each key.</param>
internal sealed class OutcomeChecker(RingLedger ledger, Majorities majorities, Tally reached, int copies)
{
    private IEnumerable<(Key Key, SentAccept Accept, List<Sighting> Bases)> Ballots => field ??=
    [
        .. from ballot in ledger.Attempts.Accepts.Keys
           let accept = ledger.Attempts.Accepts[ballot][0]
           let promises = ledger.Attempts.PromisesBefore(ballot.Key, accept)
           select (ballot.Key, accept, BasisChecker.BasesOf(ballot.Key, promises).ToList()),
    ];

    /// <summary>
    /// A ballot settles an intent only after a majority of the slot's owners has shown the outcome, and stores the tag
    /// that follows from it. The transaction's own node may give up any time before it has committed.
    /// </summary>
    public IEnumerable<string> OfSettling() =>
        from ballot in Ballots
        where ballot.Accept.IsLift && ballot.Bases.Count > 0
        where !ballot.Bases.Exists(basis => MaySettle(ballot.Key, basis, ballot.Accept.Row))
        select $"{ballot.Accept.Describe(ballot.Key)} and settles an intent, but its slot has not shown that outcome";

    /// <summary>A slot forgets a commit only after a majority has shown each of its keys without the intent.</summary>
    public IEnumerable<string> OfReopening() =>
        from ballot in Ballots
        where HiddenKeys.IsSlot(ballot.Key) && !ballot.Accept.IsLift && ballot.Bases.Count > 0
        let commits = ballot.Bases.ConvertAll(basis => ledger.Slots.In(ballot.Key, basis.Version))
        where !commits.Exists(commit => commit is null || IsSettled(commit, ballot.Accept.Row.Source.At))
        select $"{ballot.Accept.Describe(ballot.Key)}, but {commits[0]} is not settled";

    /// <summary>
    /// Before a commit, majorities have taken its intents. After that, a majority has shown its node the list of views,
    /// in a read that it may share with other transactions, or has taken a veto.
    /// </summary>
    public IEnumerable<string> OfCommits() =>
        from commit in ledger.Slots.Commits
        let lack = LackOf(commit)
        where lack is not null
        select $"{commit} was sent, but {lack}";

    /// <summary>An answer names a tag of a commit, its own or its group's, only once a majority has that.</summary>
    public IEnumerable<string> OfAnswers(IEnumerable<RecordedCall> calls) =>
        from call in calls
        where call is { Kind: CallKind.Transaction, IsDecided: true }
        from commit in call.Parts.SelectMany(CommitsOf).Distinct()
        where commit.First.At >= call.Start && !IsDecided(commit, call.End)
        select $"{call}, but no majority has had {commit} by then";

    private IEnumerable<JournaledCommit> CommitsOf(KeyPart part) => ledger.Commits[Key.Of(part.Key)]
        .Where(write => write.Tag.Value == part.Tag)
        .Select(write => ledger.Slots.In(write.Slot.Key, write.Slot.Version)!);

    private bool IsDecided(JournaledCommit commit, long until) => majorities
        .ToAnybody(commit.Slot, copies, commit.First.At, until)
        .Any(row => ledger.Slots.In(commit.Slot, row.Version) == commit);

    private bool MaySettle(Key key, Sighting basis, Sighting settled)
    {
        if (basis.Intent is not { } intent || settled.Intent == intent)
            return true;
        reached.Add("replica: settling judged");
        var (slot, until) = (HiddenKeys.Slot(intent.Slot), settled.Source.At);
        var commit = ledger.Slots.Of(slot, intent.Id);
        var isOwn = settled.Version.Node == intent.Slot / HiddenKeys.SlotsPerNode;
        if (isOwn && settled.Tag == basis.Tag && (commit is null || !IsDecided(commit, until)))
            return true;
        return majorities.ToAnybody(slot, copies, ledger.Slots.Since(intent), until)
            .Any(record => record.Tag != intent.Id && settled.Tag == TagAfter(record));

        Version TagAfter(Sighting record) => commit is not null && ledger.Slots.In(slot, record.Version) == commit
            ? commit.Tags.GetValueOrDefault(key, basis.Tag)
            : basis.Tag;
    }

    private bool IsSettled(JournaledCommit commit, long until)
    {
        reached.Add("replica: reopening judged");
        return commit.Tags.Keys.All(key =>
            majorities.ToAnybody(key, copies, commit.First.At, until).Any(row => row.Intent?.Id != commit.Id));
    }

    private string? LackOf(JournaledCommit commit)
    {
        reached.Add("replica: commit judged");
        var locks = commit.Tags.Select(written => LockOf(written.Key, written.Value, commit.First)).ToList();
        if (locks.Contains(null))
            return "no majority had taken one of its intents";
        var locked = locks.MaxBy(one => one!.Order)!;
        var vetoes = Enumerable.Range(0, HiddenKeys.VetoKeys).Select(HiddenKeys.Veto);
        return vetoes.Prepend(HiddenKeys.Views).Any(key => majorities.Quorums.IsMajority(
            ledger.Answers.Between(key, locked.At, commit.First.At)
                .Where(answer => answer.Asker == locked.Asker && answer.Order > locked.Order),
            key.Partition, copies))
            ? null
            : "its node has neither read the views nor cast a veto since its intents were written";
    }

    /// <param name="ballot">The one that has written the intent.</param>
    /// <returns>The answer that has completed its majority; null if none has before the commit.</returns>
    private Source? LockOf(Key key, Version ballot, Source commit)
    {
        var coordinator = ledger.Attempts.CoordinatorOf(key, ballot);
        var since = ledger.Attempts.BallotWrites.GetValueOrDefault((key, ballot))?.At ?? 0;
        var answers = ledger.Shown.Between(key, since, commit.At)
            .Where(row => row.Version == ballot && row.Source.Asker == coordinator).Select(row => row.Source).ToList();
        return answers.Where((_, last) => majorities.Quorums.IsMajority(answers.Take(last + 1), key.Partition, copies))
            .FirstOrDefault();
    }
}
