using System.Text;
using KvNode.Ballots;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

public sealed class SumsTests
{
    [Theory]
    [InlineData("0", 0)]
    [InlineData("-12", -12)]
    [InlineData("5\n", 5)]
    [InlineData("9223372036854775807", long.MaxValue)]
    [InlineData("-9223372036854775808\r\n", long.MinValue)]
    public void A_counter_is_a_decimal_number_with_at_most_one_line_ending(string text, long value) =>
        Assert.Equal(value, Counter.Read(Text(text)));

    [Fact]
    public void No_other_text_is_a_counter() => Assert.All(
        ["", "\n", "-", "-0", "+5", "007", " 5", "5 ", "5\r", "5\n\n", "5\0", "5.0", "1e3", "9223372036854775808"],
        (string text) => Assert.Null(Counter.Read(Text(text))));

    [Theory]
    [InlineData("5\n", new long[] { 0 }, "5", "sum 5 tag 10")]
    [InlineData("5", new long[] { 1, -7 }, "-1", "sum 6, sum -1 tag 10")]
    [InlineData("5", new[] { long.MaxValue, 1, long.MaxValue }, "6", "Overflow, sum 6 tag 10, Overflow")]
    [InlineData("-1", new[] { long.MinValue }, null, "Overflow")]
    [InlineData("five", new long[] { 0, 1 }, null, "NotANumber, NotANumber")]
    public void Only_the_last_sum_is_stored_and_gets_the_tag(string basis, long[] by, string? stored, string expected)
    {
        var sums = new Sums(Text(basis), Array.ConvertAll(by, Add));

        var replies = by.Select((_, index) => Transcript.Describe(sums.ReplyTo(index, new Written(V(10), 2, 3))));
        Assert.Equal(expected, string.Join(", ", replies));
        Assert.Equal(stored, sums.Put is { } put ? Encoding.UTF8.GetString(put.Value.Span) : null);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(500L)]
    public void A_new_counter_has_the_time_to_live_of_the_increment_that_creates_it(long? timeToLive)
    {
        var sums = new Sums(null, [Add(1) with { TimeToLive = timeToLive }, Add(1) with { TimeToLive = 9 }]);

        Assert.Equal(timeToLive, sums.Put!.TimeToLive);
    }
}
