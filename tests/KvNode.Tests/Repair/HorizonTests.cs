using KvMessages.Repair;
using KvNode.Repair.Exchange;
using KvNode.Repair.Rounds;

namespace KvNode.Tests.Repair;

public sealed class HorizonTests
{
    [Theory]
    [InlineData(50_999, 60_000, 40_000)]
    [InlineData(51_000, 60_000, 41_000)]
    [InlineData(9_000_000, 60_000, 60_001)]
    [InlineData(5_000, 60_000, 0)]
    public void The_cutoff_follows_the_grace_in_steps_and_ends_at_the_newest_entry(
        long now, long newest, long cutoff) =>
        Assert.Equal(Version.Of(cutoff, 0, 0), Horizon.Cutoff(now, TimeSpan.FromSeconds(10), Version.Of(newest, 3, 1)));

    [Fact]
    public void Without_a_grace_there_is_no_cutoff() =>
        Assert.Equal(Version.None, Horizon.Cutoff(50_000, null, Version.Of(60_000, 0, 0)));

    [Theory]
    [InlineData(true, 5, 80)]
    [InlineData(false, 0, 80)]
    [InlineData(false, 5, 0)]
    public void An_owner_settles_the_lowest_cutoff_unless_a_copy_awaits_its_cleanup(
        bool isCleanedUp, int hash, int settled)
    {
        Participant[] all =
            [Copy(Role.Target, 7, cutoff: 100), Copy(isCleanedUp ? Role.Stray : Role.Source, hash, cutoff: 80)];

        Assert.Equal(new Version((ulong)settled), Horizon.Settled(all, all[0]));
        Assert.Equal(Version.None, Horizon.Settled(all, all[1]));
    }

    [Theory]
    [InlineData(true, 5, 70)]
    [InlineData(false, 0, 70)]
    [InlineData(false, 5, 0)]
    public void Rows_that_await_their_cleanup_do_not_count_as_repaired(bool isCleanedUp, int hash, long time) =>
        Assert.Equal(time, Horizon.RepairedAt(70, Copy(isCleanedUp ? Role.Stray : Role.Source, hash, cutoff: 0)));

    private static Participant Copy(Role role, int hash, ulong cutoff) => new(
        new RingMember($"{role}", (int)role), role, IsOwner: role == Role.Target,
        new PartitionSummary(
            new TreeRoot((ulong)hash, 0, 0, 0), new RepairMark(0, new Version(cutoff), Version.None), IsWhole: true));
}
