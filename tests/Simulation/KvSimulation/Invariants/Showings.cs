namespace KvSimulation.Invariants;

/// <summary>
/// The versions of one key that a replica has shown, and those that it has called never shown. Restamping and the
/// tracing of attempts rest on its word about both (docs/design/consistency.md).
/// </summary>
internal sealed class Showings(CommittedRows rows, Action<string> complain)
{
    private readonly HashSet<Version> _shown = [];
    private readonly Dictionary<Version, HashSet<Version>> _versionsByTag = [];

    /// <summary>The position in the rows at which each version was called never shown.</summary>
    private readonly Dictionary<Version, int> _denied = [];

    /// <summary>The replica has returned the row to a read or with a promise, or acknowledged its write-back.</summary>
    public void Show(Row row)
    {
        // After a purge, a repair may bring any version.
        if (_denied.TryGetValue(row.Version, out var position) && position >= rows.LastPurge)
            complain($"shows {row}, which it has called never shown");
        _shown.Add(row.Version);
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
