using KvNode.Peers;

namespace KvNode.Tests.Peers;

public sealed class CommitReportsTests
{
    /// <param name="peers">
    /// Those that have waited longest come first. A star marks the node's own zone, and a plus a peer that was told.
    /// </param>
    [Theory]
    [InlineData("", "")]
    [InlineData("a b* c", "acb")]
    [InlineData("a b*+ c+", "a")]
    [InlineData("a b c d e", "abc")]
    [InlineData("a b c d+ e+", "a")]
    [InlineData("a b c+ d+ e+", "")]
    [InlineData("a* b* c d e f", "cde")]
    [InlineData("a*+ b*+ c*+ d", "d")]
    public void Three_peers_are_told_and_those_of_other_zones_first(string peers, string told)
    {
        var names = peers.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var live = names.Select((peer, i) => new CommitReports.Candidate(
            new RingMember(peer[..1], i), peer.Contains('*'), peer.Contains('+'), TimeSpan.FromSeconds(i)));

        Assert.Equal(told, string.Concat(CommitReports.Recipients(live.Reverse())));
    }
}
