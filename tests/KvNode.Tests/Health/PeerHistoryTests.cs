using KvNode.Health;

namespace KvNode.Tests.Health;

/// <summary><c>s</c> the peer starts, <c>d</c> it is down, <c>c</c> it fails and announces the cause.</summary>
public sealed class PeerHistoryTests
{
    private readonly PeerHistory _history = new();

    [Theory]
    [InlineData("1s 100d", false)]
    [InlineData("1s 20d 1s", false)]
    [InlineData("1s 5d 1s 5_ 5d 1s", false)]
    [InlineData("20d 1s 5d 1s 1_ 3d 1_", false)]
    [InlineData("1s 5d 1s 5d 1s 5d 1s", true)]
    [InlineData("1s 3_ 1s 3_ 1s 3_ 1s", true)]
    [InlineData("1s 1d 1_ 1d 1_ 1d 1_", false)]
    [InlineData("1s 6d 2_", false)]
    [InlineData("1s 6d 2_ 6d 1_", true)]
    [InlineData("1s 60d 5_ 60d 1_", true)]
    [InlineData("1s 6d 40_ 6d 1_", false)]
    [InlineData("1s 6d 2_ 6d 30_", true)]
    [InlineData("1s 6d 2_ 6d 32_", false)]
    [InlineData("1s 6d 2_ 6d 2_ 60d", false)]
    public void A_peer_flaps_from_its_second_absence_besides_one_restart(string script, bool isFlapping)
    {
        Play(script);

        Assert.Equal(isFlapping, _history.Flapping is not null);
    }

    [Theory]
    [InlineData("1s 10x", false, true)]
    [InlineData("1s 60x", true, false)]
    [InlineData("1s 60k", false, false)]
    [InlineData("1s 20x 3d 1s", false, false)]
    [InlineData("1s 20x 20c 1_", false, false)]
    public void A_peer_is_blamed_for_failures_that_nothing_else_explains(string script, bool isLoaded, bool isBlamed)
    {
        var end = Play(script, isLoaded);

        Assert.Equal((isBlamed, isBlamed), (_history.Failing is not null, _history.IsTroubled(end)));
    }

    private TimeSpan Play(string script, bool hasHeavyLoad = false)
    {
        var runs = 0;
        var heardAt = TimeSpan.Zero;
        foreach (var (now, letter) in Timeline.Of(script))
        {
            runs += letter == 's' ? 1 : 0;
            heardAt = letter == 'd' ? heardAt : now;
            var second = new PeerHistory.Second(
                runs, Breaks: runs, IsDown: letter == 'd', now - heardAt, AnnouncesCause: letter == 'c',
                Reads: default, Timeline.OutcomesOf(letter == 'c' ? 'x' : letter));
            _history.Add(now, second, hasHeavyLoad);
        }

        return heardAt;
    }
}
