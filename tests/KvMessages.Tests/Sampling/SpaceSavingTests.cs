using FsCheck;
using FsCheck.Fluent;
using KvMessages.Sampling;

namespace KvMessages.Tests.Sampling;

/// <summary>The sketch and the merging of its rankings, against exact counts. A request is its key's number.</summary>
public sealed class SpaceSavingTests
{
    private static readonly LoadCounts Read = new(Reads: 1, Writes: 0, Refused: 0, Bytes: 10);

    /// <summary>A few busy keys among many.</summary>
    private static readonly Gen<int[]> Requests = Gen.OneOf(Gen.Choose(0, 2), Gen.Choose(0, 40)).ArrayOf();

    private static readonly Arbitrary<int> Capacities = Gen.Choose(1, 12).ToArbitrary();

    [Fact]
    public void Rows_are_bounded_and_enclose_the_true_counts() =>
        Prop.ForAll(Requests.ToArbitrary(), Capacities, (requests, capacity) =>
        {
            var ranking = Sketch(requests, capacity);
            return ranking.Rows.Count <= capacity && Encloses(ranking, requests);
        }).Holds(500);

    [Fact]
    public void No_doubt_exceeds_the_requests_divided_by_the_capacity() =>
        Prop.ForAll(Requests.ToArbitrary(), Capacities, (requests, capacity) =>
        {
            var ranking = Sketch(requests, capacity);
            return ranking.Rows.Select(row => row.Uncounted).Append(ranking.Unlisted).Max()
                <= requests.Length / capacity;
        }).Holds(500);

    [Fact]
    public void Counts_are_exact_while_all_names_fit() => Prop.ForAll(Requests.ToArbitrary(), requests =>
    {
        var ranking = Sketch(requests, Math.Max(1, requests.Distinct().Count()));
        return ranking.Unlisted == 0 && ranking.Rows.All(row => row.Uncounted == 0) && Encloses(ranking, requests);
    }).Holds();

    [Fact]
    public void Shortened_and_merged_rankings_enclose_the_counts_of_all_nodes() => Prop.ForAll(
        Requests.ArrayOf(4).ToArbitrary(), Capacities, Gen.Choose(0, 900).ToArbitrary(), (nodes, capacity, bytes) =>
        {
            var merged = Ranking.Merge([.. nodes.Select(requests => Sketch(requests, capacity).Within(bytes))]);
            var counts = merged.Rows.Select(row => row.Counts.Requests).ToList();
            return Encloses(merged, [.. nodes.SelectMany(requests => requests)])
                && counts.SequenceEqual(counts.OrderDescending());
        }).Holds(500);

    [Fact]
    public void A_busy_key_that_comes_late_stands_out_among_a_hundred_thousand_others()
    {
        var requests = Enumerable.Range(1, 100_000).Select(i => i > 50_000 && i % 10 == 0 ? 0 : i).ToArray();

        var first = Ranking.Merge([Sketch(requests, 100)]).Rows[0];

        Assert.Equal(("0", 5_000L), (first.Name.Text, first.Counts.Requests));
        Assert.InRange(first.Uncounted, 1L, 1_000L);
    }

    [Fact]
    public void Counts_without_a_request_add_to_a_row_but_take_none()
    {
        var sketch = new SpaceSaving(1);
        var refusal = new LoadCounts(Reads: 0, Writes: 0, Refused: 1, Bytes: 0);
        sketch.Add(NameOf(1), Read);
        sketch.Add(NameOf(1), refusal);
        sketch.Add(NameOf(2), refusal);

        Assert.Equal(new LoadRow(NameOf(1), Read.Plus(refusal), 0), Assert.Single(sketch.ToRanking().Rows));
    }

    [Fact]
    public void One_heavy_request_outranks_and_outlasts_many_light_ones()
    {
        var sketch = new SpaceSaving(4);
        sketch.Add(NameOf(0), Read with { Bytes = 16 << 20 });
        for (var request = 0; request < 1_000; request++)
            sketch.Add(NameOf(1 + request % 50), Read);

        var ranking = sketch.ToRanking();

        Assert.Equal(NameOf(0), Ranking.Merge([ranking]).Rows[0].Name);
        Assert.Equal(NameOf(0), Assert.Single(ranking.Within(100).Rows).Name);
        Assert.InRange(ranking.Within(100).Unlisted, 20, 1_000);
    }

    private static LoadName NameOf(int key) => new("key", $"{key}");

    private static Ranking Sketch(int[] requests, int capacity)
    {
        var sketch = new SpaceSaving(capacity);
        foreach (var key in requests)
            sketch.Add(NameOf(key), Read);
        return sketch.ToRanking();
    }

    private static bool Encloses(Ranking ranking, int[] requests)
    {
        var rows = ranking.Rows.ToDictionary(row => row.Name);
        return requests.CountBy(NameOf).All(exact => rows.TryGetValue(exact.Key, out var row)
            ? row.Counts.Requests <= exact.Value && exact.Value <= row.AtMost
                && row.Counts.Bytes == row.Counts.Requests * Read.Bytes
            : exact.Value <= ranking.Unlisted);
    }
}
