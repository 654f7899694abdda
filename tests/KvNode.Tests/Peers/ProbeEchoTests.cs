using KvNode.Peers;

namespace KvNode.Tests.Peers;

public sealed class ProbeEchoTests
{
    private readonly ProbeEcho _echo = new(maxAge: 1000);

    [Fact]
    public void A_probe_echoes_the_last_stamp_while_it_is_recent()
    {
        Assert.Null(_echo.Give(now: 0));
        _echo.Heard(stamp: 6, now: 50);
        _echo.Heard(stamp: 7, now: 100);

        Assert.Equal((7, 0), _echo.Give(now: 100));
        Assert.Equal((7, 399), _echo.Give(now: 500));
        Assert.Null(_echo.Give(now: 1100));
    }

    [Theory]
    [InlineData(200, 399, 610, 599L)]
    [InlineData(200, 450, 610, 610L)]
    [InlineData(100, 499, 610, null)]
    [InlineData(200, 399, 1200, null)]
    public void Only_a_recent_echo_of_the_latest_message_counts(long stamp, long held, long now, long? askedAt)
    {
        _echo.Sent(100);
        _echo.Sent(200);

        Assert.Equal(askedAt, _echo.Take(stamp, held, now));
    }
}
