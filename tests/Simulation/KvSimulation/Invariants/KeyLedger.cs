using KvMessages.Repair;
using KvMessages.Replica;

namespace KvSimulation.Invariants;

/// <summary>
/// Holds one replica to the invariants of one key. It is told what the replica's journal commits and what the replica
/// answers, and never looks into the replica.
/// </summary>
internal sealed class KeyLedger
{
    private readonly CommittedRows _rows;
    private readonly Showings _showings;
    private readonly Action<string> _complain;
    private readonly HashSet<Version> _committedBallots = [];

    /// <summary>Values that a newer one of the same commit has kept out of the journal's event.</summary>
    private readonly HashSet<Row> _leftOut = [];

    /// <summary>The highest ballot whose promise was answered. One that was only committed binds nobody.</summary>
    private Version _promised;

    /// <summary>The version of the ring in which that ballot ran.</summary>
    private ulong _promisedIn;

    private bool _isPromiseOpen;

    /// <param name="first">The row that the key begins with; null = none.</param>
    /// <param name="complain">Gets each violation, as what the replica does.</param>
    public KeyLedger(Entry? first, Action<string> complain)
    {
        _rows = new CommittedRows(first);
        _showings = new Showings(_rows, complain);
        _complain = complain;
    }

    /// <summary>False where a node may drop its promises, since it is refilled or loses the key.</summary>
    public required bool KeepsPromises { get; init; }

    /// <summary>
    /// Whether a number may come from another key in the version cache, and is no version of this key on any replica.
    /// A replica may confirm such a number, which no read counts.
    /// </summary>
    public Func<Version, bool> IsCollision { get; init; } = _ => false;

    /// <summary>Whether the ring on the node's disk has this version. Promises given in it then still bind.</summary>
    public required Predicate<ulong> HasRing { get; init; }

    /// <summary>Whether a lookup in the table would find this version of the key, or a newer one.</summary>
    public required Predicate<Version> IsReadable { get; init; }

    public bool HasOpenPromise => _isPromiseOpen && (KeepsPromises || HasRing(_promisedIn));

    /// <summary>The entry, purge or promise has become part of the journal, whatever the node was told.</summary>
    public void OnCommitted(Entry entry)
    {
        if (!entry.IsPurge && entry.Version < _promised && HasOpenPromise)
            _complain($"commits {Describe(entry)} below its open promise {_promised}");
        if (entry.IsPromise)
        {
            _committedBallots.Add(entry.Version);
            return;
        }

        if (entry.Equals(_rows.Newest))
            _complain($"commits {Describe(entry)} again");
        else if (!entry.Supersedes(_rows.Newest))
            _complain($"commits {Describe(entry)} over the newer {Row.Of(_rows.Newest)}");
        _isPromiseOpen &= entry.IsPurge || entry.Version < _promised;
        _rows.Add(entry);
    }

    /// <summary>The partition hears from the journal that the entry is committed and in the state.</summary>
    /// <param name="isHeldBack">It first decides the requests of a lookup, which may have an older row.</param>
    public void OnWritten(Entry entry, bool isHeldBack = false)
    {
        if (entry.IsPromise)
            return;
        var row = entry.IsPurge ? default : Row.Of(entry);
        if ((!isHeldBack && _rows.TryAdvance(row.Equals)) || _rows.HasHad(row.Equals))
            return;
        if (!entry.Value.IsEmpty && _rows.HasHad(later => later.Version > entry.Version && !later.IsTombstone))
            _leftOut.Add(row);
        else
            _complain($"takes {Describe(entry)} for committed, which its journal lacks");
    }

    /// <summary>The journal was trimmed, and has only these entries of the key left.</summary>
    public void OnTrimmed(IEnumerable<Entry> kept)
    {
        if (HasOpenPromise && !kept.Any(entry => entry.IsPromise && entry.Version >= _promised))
            _complain($"trims its open promise {_promised}");
    }

    public void OnAnswer(ReplicaRequest request, ReplicaReply reply)
    {
        switch (request, reply)
        {
            case (ReadReplica { IsOfVersion: true }, Confirmed or Held):
                OnBound(reply is Confirmed bound ? bound.Version : Row.Of(((Held)reply).Entry).Version);
                break;
            case (ReadReplica, Held held):
                OnReturned(held.Entry);
                break;
            case (ReadReplica, Confirmed confirmed):
                OnConfirmed(confirmed.Version);
                break;
            case (PrepareReplica prepare, Promised promised):
                OnPromised(prepare, promised);
                break;
            case (WriteReplica write, Journaled) when !MayBeOfDeletedKey(write):
                OnAcknowledged(write.Entry, write.IsWriteBack);
                break;
            case (RepairReplica repair, Journaled):
                OnAcknowledged(repair.Entry, isShown: true);
                break;
            case (ReplaceReplica replace, Journaled):
                OnAcknowledged(replace.Entry, isShown: false);
                _showings.Deny(replace.Replaced);
                break;
            case (WriteReplica write, Superseded refusal):
                OnRefused(write.Entry.Version, refusal);
                break;
            case (ReplaceReplica replace, Superseded refusal):
                OnRefused(replace.Replaced, refusal);
                break;
        }
    }

    /// <summary>Checks what a promise reports of the attempt with this tag.</summary>
    public void CheckReport(Version attempt, IReadOnlyList<Version> shownAs, bool mayHaveForgotten)
    {
        _showings.CheckReport(attempt, shownAs, mayHaveForgotten);
        foreach (var version in shownAs.Where(version => !HasCommitted(version, attempt)))
            _complain($"reports the attempt {attempt} as {version}, which its journal lacks");
    }

    /// <inheritdoc cref="Showings.CheckMemory"/>
    public void CheckMemory(Predicate<Version> mayHaveShown) => _showings.CheckMemory(mayHaveShown);

    private static string Describe(Entry entry) => entry switch
    {
        { IsPromise: true } => $"the promise {entry.Version}",
        { IsPurge: true } => $"the purge of {entry.Version}",
        _ => $"{Row.Of(entry)}",
    };

    /// <summary>Below the GC watermark, a replica without a row acknowledges these and stores nothing.</summary>
    private bool MayBeOfDeletedKey(WriteReplica write) => _rows.MayBeAbsent
        && write is { IsWriteBack: true, MustHold: false, Ring: not 0 }
        && (write.Entry.IsTombstone || write.Entry.ExpiresAt is not null);

    private void OnBound(Version bound)
    {
        if (bound < _rows.Current.Version && !_rows.MayBeAbsent)
            _complain($"knows no version above {bound}, but has had {_rows.Current}");
    }

    private void OnReturned(Entry? entry)
    {
        var row = Row.Of(entry);
        if (!_rows.TryAdvance(row.Equals))
            _complain($"returns {row}, {WhyNot(row.Equals)}");
        else if (entry is not null)
            _showings.Show(row);
    }

    private void OnConfirmed(Version version)
    {
        Predicate<Row> fits = row => row.Version == version && !row.IsTombstone;
        if (_rows.TryAdvance(fits))
            _showings.Show(_rows.Current);
        else if (!IsCollision(version))
            _complain($"confirms {version}, {WhyNot(fits)}");
    }

    private void OnPromised(PrepareReplica prepare, Promised promised)
    {
        var ballot = prepare.Ballot;
        if (!_committedBallots.Contains(ballot))
            _complain($"promises {ballot}, which its journal lacks");
        if (promised.Entry?.Version >= ballot)
            _complain($"promises {ballot}, which is not above its {Row.Of(promised.Entry)}");
        OnReturned(promised.Entry);
        if (KeepsPromises && _rows.Later.FirstOrDefault() is { IsAbsent: false } next && next.Version < ballot)
            _complain($"promises {ballot} with {_rows.Current}, but has committed {next}");
        CheckReport(prepare.Attempt, promised.ShownAs, promised.MayHaveForgotten);
        if (ballot <= _promised)
            return;
        _promised = ballot;
        _promisedIn = prepare.Ring;
        _isPromiseOpen = _rows.Later.All(row => row.Version < ballot);
    }

    private void OnAcknowledged(Entry entry, bool isShown)
    {
        if (!HasCommitted(entry.Version, entry.Tag))
            _complain($"acknowledges {Row.Of(entry)}, which its journal lacks");
        else if (!IsReadable(entry.Version))
            _complain($"acknowledges {Row.Of(entry)} before reads can see it");
        // No later answer may name an older row.
        _rows.TryAdvance(row => row.Version == entry.Version);
        if (isShown)
            _showings.Show(Row.Of(entry));
    }

    private void OnRefused(Version version, Superseded refusal)
    {
        if (refusal is { MayHaveBeenShown: true, IsOverwritten: false })
            return;
        Predicate<Row> fits = row => row.Version == refusal.Version;
        if (refusal.Version <= version)
            _complain($"calls {version} overwritten by {refusal.Version}, which is not newer");
        else if (!_rows.TryAdvance(fits))
            _complain($"calls {version} overwritten by {refusal.Version}, {WhyNot(fits)}");
        if (KeepsPromises && _promised > version)
            _complain($"denies a promise above {version}, but has promised {_promised}");
        if (!refusal.MayHaveBeenShown)
            _showings.Deny(version);
    }

    /// <summary>The attempt to write an intent is known by its version, since the entry keeps its former tag.</summary>
    private bool HasCommitted(Version version, Version tag)
    {
        return _rows.HasHad(Fits) || _leftOut.Any(Fits);

        bool Fits(Row row) => row.Version == version && (row.Tag == tag || version == tag);
    }

    private string WhyNot(Predicate<Row> fits) =>
        _rows.HasHad(fits) ? $"but has had {_rows.Current} since" : "which its journal lacks";
}
