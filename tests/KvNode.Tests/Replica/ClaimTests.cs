using KvMessages;
using KvNode.Replica;

namespace KvNode.Tests.Replica;

public sealed class ClaimTests
{
    /// <summary>Node 0 has claimed the key with ballot 10, from time 0 until 5,000.</summary>
    [Theory]
    [InlineData(9, 1, 0, 2000, false, "Pass")]
    [InlineData(10, 0, 0, 2000, false, "Pass")]
    [InlineData(11, 0, 0, 2000, false, "EndClaim")]
    [InlineData(11, 1, 999, 1000, false, "Wait")]
    [InlineData(11, 1, 1000, 2000, false, "EndClaim")]
    [InlineData(11, 1, 4999, 30000, false, "Wait")]
    [InlineData(11, 1, 5000, 30000, false, "EndClaim")]
    [InlineData(11, 1, 5000, 6000, true, "Wait")]
    public void A_higher_ballot_of_another_node_waits_while_both_have_time(
        int ballot, int node, int now, int deadline, bool isEnding, string expected)
    {
        var claim = new Claim(Version.Of(10, 0, 0), TimeSpan.Zero, TimeSpan.FromSeconds(5)) { IsEnding = isEnding };
        var prepare = new PrepareReplica(Key.Of("k"), Version.Of(ballot, 0, node), Version.None)
        {
            Deadline = TimeSpan.FromMilliseconds(deadline),
        };

        Assert.Equal(expected, claim.Judge(prepare, TimeSpan.FromMilliseconds(now)).ToString());
    }
}
