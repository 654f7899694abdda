namespace KvSimulation.Invariants;

/// <summary>
/// The versions of one key that a replica has shown, and those that it has called never shown. Restamping and the
/// tracing of attempts rest on its word about both (docs/design/consistency.md).
/// </summary>
internal sealed class Showings(CommittedRows rows, Action<string> complain)
{
    /// <summary>Enough to outlast a memory that a run has shrunk to a few versions.</summary>
    private const int Questioned = 4;

    private readonly HashSet<Version> _shown = [];

    /// <summary>The last versions that it has shown, each with its position in the rows then.</summary>
    private readonly Queue<(Version Version, int Position)> _recent = [];

    private readonly Dictionary<Version, HashSet<Version>> _versionsByTag = [];

    /// <summary>The position in the rows at which each version was called never shown.</summary>
    private readonly Dictionary<Version, int> _denied = [];

    /// <summary>The replica has returned the row to a read or with a promise, or acknowledged its write-back.</summary>
    public void Show(Row row)
    {
        // After a purge, a repair may bring any version.
        if (_denied.TryGetValue(row.Version, out var position) && position >= rows.LastPurge)
            complain($"shows {row}, which it has called never shown");
        if (_shown.Add(row.Version))
            _recent.Enqueue((row.Version, rows.Position));
        if (_recent.Count > Questioned)
            _recent.Dequeue();
        if (!_versionsByTag.TryGetValue(row.Tag, out var versions))
            _versionsByTag[row.Tag] = versions = [];
        versions.Add(row.Version);
    }

    /// <summary>The replica says that it has never shown the version, and never will. A lift may still come.</summary>
    public void Deny(Version version)
    {
        if (_shown.Contains(version))
            complain($"calls {version} never shown, but has shown it");
        else if (_versionsByTag.TryGetValue(version, out var lifts))
            complain($"calls {version} never shown, but has shown it lifted to {lifts.Min()}");
        _denied[version] = rows.Position;
    }

    /// <summary>Checks that the replica would deny none of the versions that it has last shown or confirmed.</summary>
    /// <param name="mayHaveShown">What it would say of a version, once a newer one is stored.</param>
    public void CheckMemory(Predicate<Version> mayHaveShown)
    {
        // A restarted replica goes by its rows, and a purge has taken the one that it would go by.
        foreach (var (version, position) in _recent)
        {
            if (position >= rows.LastPurge && !mayHaveShown(version))
                complain($"would call {version} never shown, but has shown it");
        }
    }

    /// <summary>Checks that a report of the attempt with this tag is complete, or admits that it may not be.</summary>
    public void CheckReport(Version attempt, IReadOnlyList<Version> shownAs, bool mayHaveForgotten)
    {
        if (!mayHaveForgotten && _versionsByTag.TryGetValue(attempt, out var versions))
        {
            foreach (var version in versions.Except(shownAs))
                complain($"has shown the attempt {attempt} as {version}, but does not report that");
        }
    }
}
