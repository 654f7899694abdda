using System.Text;

namespace KvMessages.Sampling;

/// <summary>The busiest names, each once.</summary>
/// <param name="Unlisted">The most requests that a name without a row may have had.</param>
internal sealed record Ranking(IReadOnlyList<LoadRow> Rows, long Unlisted)
{
    /// <summary>Enough for a row's numbers and tags on the wire.</summary>
    private const int RowOverhead = 80;

    public static readonly Ranking Empty = new([], 0);

    /// <summary>Sums the rows of each name. A ranking that lacks the name adds to the doubt about it.</summary>
    /// <returns>Ordered by the work that is certain, so that doubt never puts a name first.</returns>
    public static Ranking Merge(IReadOnlyList<Ranking> parts)
    {
        var unlisted = parts.Sum(part => part.Unlisted);
        var sums = new Dictionary<LoadName, LoadRow>();
        foreach (var part in parts)
        {
            foreach (var (name, counts, uncounted) in part.Rows)
            {
                var sum = sums.GetValueOrDefault(name) ?? new LoadRow(name, default, unlisted);
                sums[name] = new LoadRow(name, sum.Counts.Plus(counts), sum.Uncounted - part.Unlisted + uncounted);
            }
        }

        var rows = sums.Values.OrderByDescending(row => row.Counts.Work)
            .ThenBy(row => row.Name.Text, StringComparer.Ordinal).ThenBy(row => row.Name.Kind, StringComparer.Ordinal);
        return new Ranking([.. rows], unlisted);
    }

    /// <summary>Drops the least busy rows, until the others fit into a message of this size.</summary>
    public Ranking Within(int bytes)
    {
        var kept = new List<LoadRow>();
        var unlisted = Unlisted;
        foreach (var row in Rows.OrderByDescending(row => row.Counts.Work))
        {
            bytes -= RowOverhead + Encoding.UTF8.GetByteCount(row.Name.Kind + row.Name.Text);
            if (bytes < 0)
                unlisted = Math.Max(unlisted, row.AtMost);
            else
                kept.Add(row);
        }

        return new Ranking(kept, unlisted);
    }
}
