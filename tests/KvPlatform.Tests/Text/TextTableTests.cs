using KvPlatform.Text;

namespace KvPlatform.Tests.Text;

public sealed class TextTableTests
{
    [Fact]
    public void Columns_are_as_wide_as_their_longest_cell_and_lines_end_with_their_last_word() => Assert.Equal(
        """
        NODE    STATE  REASON
        a:1     ready
        long:1  -      it is gone
        """,
        TextTable.Of(["NODE", "STATE", "REASON"], [["a:1", "ready", ""], ["long:1", "-", "it is gone"]]));

    [Fact]
    public void Without_rows_there_is_the_header() => Assert.Equal("A  B", TextTable.Of(["A", "B"], []));

    [Theory]
    [InlineData(0, "0 B")]
    [InlineData(1023, "1023 B")]
    [InlineData(1024, "1 KiB")]
    [InlineData(1_600_000, "1.5 MiB")]
    [InlineData(long.MaxValue, "8388608 TiB")]
    public void Bytes_have_the_unit_that_keeps_them_short(long bytes, string text) =>
        Assert.Equal(text, Display.Bytes(bytes));

    [Theory]
    [InlineData(0, "0 ms")]
    [InlineData(0.25, "0.3 ms")]
    [InlineData(999, "999 ms")]
    [InlineData(119_000, "119 s")]
    [InlineData(120_000, "2 min")]
    [InlineData(7_200_000, "2 h")]
    public void Durations_have_the_unit_that_keeps_them_short(double milliseconds, string text) =>
        Assert.Equal(text, Display.Duration(TimeSpan.FromMilliseconds(milliseconds)));

    [Fact]
    public void A_moment_is_in_universal_time() =>
        Assert.Equal(("2023-11-14T22:13:20.005Z", "-"), (Display.Moment(1_700_000_000_005), Display.Moment(null)));
}
