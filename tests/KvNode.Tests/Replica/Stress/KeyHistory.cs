using KvMessages;

namespace KvNode.Tests.Replica.Stress;

/// <summary>
/// Checks all that one replica stores and says of one key against its invariants. An answer is compared with what was
/// known before its request was sent, so no delay of a thread can make a correct answer look wrong. Thread-safe.
/// </summary>
internal sealed class KeyHistory(Key key, Findings findings)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Version, Entry> _entries = [];

    /// <summary>By tag, the versions that were returned, confirmed, or acknowledged as write-backs.</summary>
    private readonly Dictionary<Version, HashSet<Version>> _shown = [];

    private readonly HashSet<Version> _neverShown = [];
    private Entry? _row;

    /// <summary>The highest version that was found or acknowledged.</summary>
    private Version _floor;

    public Key Key => key;

    public Version Floor
    {
        get
        {
            lock (_lock)
                return _floor;
        }
    }

    /// <summary>Must precede the entry's first request.</summary>
    public void Add(Entry entry)
    {
        lock (_lock)
            _entries.Add(entry.Version, entry);
    }

    /// <summary>False for the version of another key, which the version cache may give.</summary>
    public bool Has(Version version)
    {
        lock (_lock)
            return _entries.ContainsKey(version);
    }

    public void OnApplied(Entry entry)
    {
        lock (_lock)
        {
            if (!entry.Supersedes(_row))
                Violate($"{entry.Version} has reached the state after {_row!.Version}");
            _row = entry;
        }
    }

    /// <param name="floor">The <see cref="Floor"/> before the lookup began.</param>
    public void OnFound(string how, Version found, Version floor)
    {
        lock (_lock)
        {
            if (found < floor)
                Violate($"{how} went back from {floor} to {found}");
            Raise(found);
        }
    }

    /// <summary>Call it before sending the request.</summary>
    /// <returns>The check of the request's answer.</returns>
    public Action<object> Expect(ReplicaRequest request)
    {
        lock (_lock)
        {
            var floor = _floor;
            Version[] shownAs = request is PrepareReplica prepare ? [.. ShownAs(prepare.Attempt)] : [];
            return reply =>
            {
                lock (_lock)
                    Check(request, reply, floor, shownAs);
            };
        }
    }

    private void Check(ReplicaRequest request, object reply, Version floor, Version[] shownAs)
    {
        switch (request, reply)
        {
            case (WriteReplica write, Journaled):
                findings.Count(Reached.Acknowledgement);
                Raise(write.Entry.Version);
                if (write.IsWriteBack)
                    Show(write.Entry);
                break;
            case (WriteReplica write, Superseded { MayHaveBeenShown: false }):
                findings.Count(Reached.NeverShown);
                _neverShown.Add(write.Entry.Version);
                CheckNeverShown(write.Entry);
                break;
            case (ReadReplica, Held held):
                OnReturned("a read", held.Entry, floor);
                break;
            case (ReadReplica read, Confirmed confirmed) when confirmed.Version == read.Known:
                findings.Count(Reached.Confirmation);
                OnReturned("a confirmation", _entries[read.Known], floor);
                break;
            case (PrepareReplica prepare, Promised promised):
                OnReturned("a promise", promised.Entry, floor);
                CheckReport(prepare.Attempt, promised, shownAs);
                break;
            case (WriteReplica or PrepareReplica, ReplicaFailed):
                findings.Count(Reached.Refusal);
                break;
            case (WriteReplica or PrepareReplica, Superseded):
                break;
            default:
                Violate($"{reply} is no answer to {request}");
                break;
        }
    }

    private void OnReturned(string how, Entry? entry, Version floor)
    {
        OnFound(how, entry?.Version ?? Version.None, floor);
        if (entry is null)
            return;
        if (_entries.TryGetValue(entry.Version, out var sent) && sent.Equals(entry) && sent.Tag == entry.Tag)
            Show(entry);
        else
            Violate($"{how} returned {entry}, which was never sent");
    }

    private void CheckReport(Version attempt, Promised promised, Version[] shownAs)
    {
        if (promised.MayHaveForgotten)
            return;
        foreach (var version in shownAs.Except(promised.ShownAs))
            Violate($"a promise did not report that {attempt} was shown as {version}");
        if (shownAs.Any(version => version != attempt))
            findings.Count(Reached.ReportedLift);
    }

    private void Show(Entry entry)
    {
        ShownAs(entry.Tag).Add(entry.Version);
        CheckNeverShown(entry);
    }

    private void CheckNeverShown(Entry entry)
    {
        if (_neverShown.Contains(entry.Version) && ShownAs(entry.Tag).Contains(entry.Version))
            Violate($"{entry.Version} was called never shown, and was shown or acknowledged as a write-back");
    }

    private HashSet<Version> ShownAs(Version tag) => _shown.TryGetValue(tag, out var known) ? known : _shown[tag] = [];

    private void Raise(Version version) => _floor = version > _floor ? version : _floor;

    private void Violate(string what) => findings.Violate($"'{key}': {what}");
}
