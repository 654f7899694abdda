using KvMessages;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>The events of a <see cref="BallotScript"/> whose request changes the expiry.</summary>
public sealed class ExpiryChangeTests
{
    private static readonly ExpireEntity Change = new(Stage.Key, new Quorum(2, 3), Stage.Deadline);

    [Theory]
    [InlineData("unlikely turn ab:value ab:ok", "prepare 10, write, written 10")]
    [InlineData("turn not-found", "read, condition failed")]
    [InlineData("unlikely turn ab:empty", "prepare 10, lift, condition failed")]
    [InlineData("unlikely turn ab:deleted", "prepare 10, lift, condition failed")]
    [InlineData("unlikely turn ab:expired", "prepare 10, lift, condition failed")]
    public void Only_a_live_value_is_written_again(string events, string expected) =>
        Assert.Equal(expected, new BallotScript { Request = Change }.Play(events));

    [Theory]
    [InlineData(5L)]
    [InlineData(null)]
    public void The_value_stays_and_its_expiry_goes(long? timeToLive)
    {
        var live = Text("kept", expiresAt: 99);

        var put = (Change with { TimeToLive = timeToLive }).ToPut(live);

        Assert.Equal(live.Value.ToArray(), put.Value.ToArray());
        Assert.Equal(timeToLive, put.TimeToLive);
        Assert.Null(put.ExpiresAt);
        Assert.False(put.KeepsExpiry);
    }
}
