using Akka.Kv.Client.Transport.Nodes;

namespace Akka.Kv.Client.Tests;

/// <summary>With an attempt timeout of 5 s, a request of up to 2 s is quick.</summary>
public sealed class BatchSizeTests
{
    /// <summary>A timeout of 400,000 bytes has first set the limit to 100,000.</summary>
    [Theory]
    [InlineData("another timeout", 100_000, 5000, false, 25_000)]
    [InlineData("a timeout near the minimum", 5000, 5000, false, 4096)]
    [InlineData("a small request to a node that hangs", 4096, 5000, false, 100_000)]
    [InlineData("a timeout of one large value", 900_000, 5000, false, 100_000)]
    [InlineData("a quick failure", 100_000, 10, false, 100_000)]
    [InlineData("a slow success", 100_000, 2001, true, 100_000)]
    [InlineData("a quick success", 100_000, 2000, true, 200_000)]
    [InlineData("a quick success of a small request", 100, 10, true, 100_000)]
    [InlineData("a quick success of one large value", 900_000, 10, true, 1 << 20)]
    public void The_limit_falls_with_a_slow_failure_and_grows_with_a_quick_success(
        string name, int bytes, int milliseconds, bool isServed, int limit)
    {
        var size = new BatchSize(TimeSpan.FromSeconds(5));
        size.Record(400_000, TimeSpan.FromSeconds(5), isServed: false);

        size.Record(bytes, TimeSpan.FromMilliseconds(milliseconds), isServed);

        Assert.Equal((name, limit), (name, size.Limit));
    }

    [Fact]
    public void A_batch_that_leaves_nothing_to_repeat_ends_the_cut()
    {
        var size = new BatchSize(TimeSpan.FromSeconds(5));
        size.Record(400_000, TimeSpan.FromSeconds(5), isServed: false);

        size.Recover();

        Assert.Equal(BatchSize.Max, size.Limit);
    }
}
