using KvHttp.Responses;

namespace KvHttp.Tests;

public sealed class HttpDateTests
{
    [Theory]
    [InlineData(0, "Thu, 01 Jan 1970 00:00:00 GMT")]
    [InlineData(1_000_000_000, "Sun, 09 Sep 2001 01:46:40 GMT")]
    [InlineData(1_000_000_001, "Sun, 09 Sep 2001 01:46:41 GMT")]
    public void A_time_is_written_in_whole_seconds(long second, string text)
    {
        var dates = new HttpDate();

        Assert.Equal(text, dates.Of(second));
        Assert.Equal(text, dates.Of(second));
        Assert.NotEqual(text, dates.Of(second + 1));
        Assert.Equal(text, dates.Of(second));
    }
}
