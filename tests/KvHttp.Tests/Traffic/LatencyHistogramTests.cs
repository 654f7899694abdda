using FsCheck;
using FsCheck.Fluent;
using KvHttp.Traffic;

namespace KvHttp.Tests.Traffic;

public sealed class LatencyHistogramTests
{
    private static readonly Gen<long> Ticks =
        from bits in Gen.Choose(0, 30)
        from rest in Gen.Choose(0, int.MaxValue)
        select (1L << bits) + rest % (1L << bits);

    [Theory]
    [InlineData(0, 0)]
    [InlineData(31, 31)]
    [InlineData(32, 33)]
    [InlineData(33, 33)]
    [InlineData(10_000, 9_984)]
    [InlineData(int.MaxValue, 2_113_929_216)]
    [InlineData(long.MaxValue, 2_113_929_216)]
    [InlineData(-1, 0)]
    public void A_latency_stands_for_the_middle_of_its_bucket(long ticks, long middle)
    {
        var bucket = LatencyScale.BucketOf(TimeSpan.FromTicks(ticks));

        Assert.InRange(bucket, 0, LatencyScale.Buckets - 1);
        Assert.Equal(middle, LatencyScale.MiddleOf(bucket).Ticks);
    }

    [Theory]
    [InlineData(0.5, 20)]
    [InlineData(0.51, 30)]
    [InlineData(0.99, 40)]
    [InlineData(1, 40)]
    [InlineData(0.001, 10)]
    public void A_percentile_is_the_lowest_latency_that_covers_its_share_of_requests(double share, double milliseconds)
    {
        var quantile = HistogramOf(40, 10, 30, 20).Quantile(share);

        Assert.Equal(milliseconds, quantile!.Value.TotalMilliseconds, tolerance: milliseconds / 32);
    }

    [Fact]
    public void Without_a_request_there_is_no_percentile() => Assert.Null(LatencyHistogram.Empty.Quantile(0.5));

    [Fact]
    public void The_difference_from_an_earlier_copy_holds_the_requests_since_then()
    {
        var since = HistogramOf(1, 1, 1, 5).Since(HistogramOf(1, 1, 1));

        Assert.Equal(1, since.Total);
        Assert.Equal(5, since.Quantile(0.5)!.Value.TotalMilliseconds, tolerance: 5.0 / 32);
    }

    [Fact]
    public void Any_percentile_is_accurate_to_one_part_in_32() => Prop.ForAll(
        Ticks.NonEmptyListOf().ToArbitrary(), Gen.Choose(1, 100).ToArbitrary(), (samples, percent) =>
        {
            var counts = new long[LatencyScale.Buckets];
            foreach (var ticks in samples)
                counts[LatencyScale.BucketOf(TimeSpan.FromTicks(ticks))]++;
            var exact = samples.Order().ElementAt((int)Math.Ceiling(percent / 100.0 * samples.Count) - 1);

            var found = LatencyHistogram.CopyOf(counts).Quantile(percent / 100.0)!.Value.Ticks;

            return Math.Abs(found - exact) <= exact / 32.0;
        }).Holds();

    private static LatencyHistogram HistogramOf(params int[] milliseconds)
    {
        var counts = new long[LatencyScale.Buckets];
        foreach (var one in milliseconds)
            counts[LatencyScale.BucketOf(TimeSpan.FromMilliseconds(one))]++;
        return LatencyHistogram.CopyOf(counts);
    }
}
