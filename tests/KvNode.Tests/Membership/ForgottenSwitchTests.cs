using KvMessages;
using KvMessages.Peer;

namespace KvNode.Tests.Membership;

/// <summary>
/// A has saved the switch of J's join, has told only J, and has lost its disk. The join is cancelled, and K joins.
/// </summary>
public sealed class ForgottenSwitchTests
{
    private const string A = "a:1";
    private const string B = "b:1";
    private const string C = "c:1";
    private const string J = "j:1";
    private const string K = "k:1";
    private const int Copies = 3;

    private static readonly RingState Founded = RingState.Of(A, B, C)
        .WithEach(node => node.Renew(10)).With(new RingHeader(RingLevel.Identified, 7, RingCopies.Of(Copies)));

    private static readonly RingState Joining = Changed(Founded, new TakeIn(J));
    private static readonly RingState Forgotten = RingMove.Advance(Joining);
    private static readonly RingState Cancelled = Changed(Joining, new Renew(), new CancelMove());
    private static readonly RingState Copying = Changed(Cancelled, new TakeIn(K));
    private static readonly RingState Switched = RingMove.Advance(Copying);

    [Theory]
    [InlineData(B, true)]
    [InlineData(B, false)]
    [InlineData(K, true)]
    [InlineData(K, false)]
    public void Quorums_find_the_writes_of_the_next_move_when_the_joiner_returns(string hearer, bool knowsSwitch)
    {
        var heard = Hear(hearer, knowsSwitch ? Switched : Copying, J, Forgotten);

        Assert.Empty(PartitionsThatMissWrites(Switched, Hear(hearer, heard, A, Switched)));
    }

    [Fact]
    public void Quorums_find_those_writes_if_the_join_is_resumed_during_the_catch_up()
    {
        var resumed = Changed(Switched, new TakeIn(J));

        Assert.Empty(PartitionsThatMissWrites(Switched, Hear(B, resumed, J, Forgotten.Merge(resumed))));
    }

    [Fact]
    public void Quorums_find_those_writes_if_a_new_node_has_its_ring_from_the_joiner()
    {
        var passedOn = Changed(Forgotten, new TakeIn("l:1"));

        Assert.Empty(PartitionsThatMissWrites(Switched, Hear(B, Switched, "l:1", passedOn)));
    }

    [Fact]
    public void The_removal_of_the_member_that_saved_the_switch_is_not_disturbed()
    {
        var dead = Founded.Find(A)! with { IsDead = true };
        var removing = RingMove.Advance(Changed(Joining, new CancelMove()).With(dead));

        Assert.Equal(removing.Version, Hear(B, removing, J, Forgotten).Version);
    }

    [Fact]
    public void After_the_move_the_switch_is_a_move_of_its_own_and_the_joiner_leaves()
    {
        var settled = RingMove.Advance(Switched);

        var heard = Hear(B, settled, J, Forgotten.Merge(Switched));

        Assert.Equal(RingStatus.Arriving, heard.Find(J)!.Status);
        Assert.Empty(PartitionsThatMissWrites(settled, heard));
        Assert.Equal([A, B, C, K], RingMove.EndOf(heard).Members.Select(member => member.Address));
    }

    [Fact]
    public void A_switch_is_taken_from_the_nodes_that_the_move_waits_for()
    {
        Assert.True(Hear(B, Copying, C, Forgotten).Includes(Forgotten));
        Assert.True(Hear(B, Changed(Copying, new TakeIn(J)), J, Forgotten).Includes(Forgotten));
    }

    [Fact]
    public void A_node_that_has_missed_whole_moves_learns_them_from_a_new_member()
    {
        var later = RingMove.EndOf(Changed(Copying, new CancelMove(), new TakeIn(J)));

        Assert.True(Hear(K, Copying, J, later).Includes(later));
    }

    [Fact]
    public void A_cancelled_joiner_without_a_switch_can_join_again_during_a_move() =>
        Assert.True(Hear(B, Switched, J, Changed(Cancelled, new TakeIn(J))).Find(J)!.IsJoiner);

    /// <summary>Where a read's former and serving quorums can both avoid the two owners that took a write.</summary>
    private static IEnumerable<int> PartitionsThatMissWrites(RingState written, RingState read)
    {
        var writing = HashRing.Of(written);
        var reading = HashRing.Of(read);
        return Enumerable.Range(0, Key.Partitions).Where(partition =>
        {
            var owners = OwnersIn(writing);
            return owners.Select(absent => owners.Except([absent])).Any(holders =>
                OwnersIn(reading).Except(holders).Count() >= 2
                && OwnersIn(reading.Former!).Except(holders).Count() >= 2);

            RingMember[] OwnersIn(HashRing ring) => ring.Owners(partition, Copies).AsSpan().ToArray();
        });
    }

    private static RingState Hear(string self, RingState own, string sender, RingState its)
    {
        var rules = new GossipRules(self, own, new RingConsent(self));
        rules.Hear(new RingNews(sender, its.ToString()) { Level = (int)its.Level }, its);
        return rules.Known;
    }

    private static RingState Changed(RingState ring, params RingChange[] changes) =>
        new Together(changes).ApplyTo(ring, ring.Find(A)!, now: 50);
}
