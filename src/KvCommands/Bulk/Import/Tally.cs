namespace KvCommands.Bulk.Import;

/// <summary>What became of the records of an import, or of one batch.</summary>
internal sealed class Tally
{
    private readonly Dictionary<string, long> _losses = new(StringComparer.Ordinal);

    public long Written { get; set; }

    /// <summary>
    /// The entries among <see cref="Written"/> whose key had no value. Only a dry run finds that out.
    /// </summary>
    public long Created { get; set; }

    /// <summary>Their key had a value, which was not to be overwritten.</summary>
    public long Kept { get; set; }

    /// <summary>Their key had the same value already, and neither expires.</summary>
    public long Unchanged { get; set; }

    /// <summary>A client has written their key during the run, or the one that it resumes.</summary>
    public long Taken { get; set; }

    public long Expired { get; set; }

    public long OtherPrefix { get; set; }

    public long Bad { get; set; }

    /// <summary>Done by the run that this one resumes.</summary>
    public long Earlier { get; set; }

    /// <summary>Puts that were sent again because their outcome was unknown.</summary>
    public long Repeated { get; set; }

    public long Done => Written + Kept + Unchanged + Taken + Expired + OtherPrefix + Bad;

    public void Lose(string loss, long count = 1) => _losses[loss] = _losses.GetValueOrDefault(loss) + count;

    public void Add(Tally other)
    {
        Written += other.Written;
        Kept += other.Kept;
        Unchanged += other.Unchanged;
        Taken += other.Taken;
        Expired += other.Expired;
        OtherPrefix += other.OtherPrefix;
        Bad += other.Bad;
        Repeated += other.Repeated;
        Created += other.Created;
        foreach (var (loss, count) in other._losses)
            Lose(loss, count);
    }

    public IEnumerable<string> Describe(string verb = "Imported") =>
        Summary($"{verb} {Progress.Entries(Written)}.", "Skipped");

    /// <exception cref="CommandFailure">Some keys have kept a client's value.</exception>
    public void RequireNoneTaken()
    {
        if (Taken > 0)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"{Progress.Entries(Taken)} could not be written, since those keys have other values. Clients have "
                + "written them, or have changed the source since an interrupted run. All other entries are written. "
                + "Check the keys that the warnings name before you rely on them, or delete the source.");
        }
    }

    public IEnumerable<string> DescribeDryRun() =>
        Summary($"Would create {Progress.Entries(Created)} and overwrite {Written - Created:N0}.", "Would skip")
            .Append("Nothing was written.");

    private IEnumerable<string> Summary(string written, string skipLabel)
    {
        (long Count, string What)[] others =
        [
            (Earlier, "done earlier"), (Kept, "already present"), (Unchanged, "unchanged"), (Expired, "expired"),
            (OtherPrefix, "outside the prefix"), (Bad, "bad"),
        ];
        var skipped = string.Join(", ", others.Where(o => o.Count > 0).Select(o => $"{o.Count:N0} {o.What}"));
        yield return skipped == "" ? written : $"{written} {skipLabel}: {skipped}.";
        foreach (var (loss, count) in _losses)
            yield return $"{Progress.Entries(count)} {loss}.";
        if (Repeated > 0)
            yield return $"Puts that were repeated because their outcome was unknown: {Repeated:N0}.";
    }
}
