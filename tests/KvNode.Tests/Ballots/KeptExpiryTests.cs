using KvMessages;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

public sealed class KeptExpiryTests : BallotTest
{
    private const long Stored = 9_000_000_000_000;
    private const long Requested = 8_000_000_000_000;

    private static readonly Journaled Taken = new(V(1));

    [Theory]
    [InlineData(true, Stored, Stored)]
    [InlineData(true, null, null)]
    [InlineData(true, 1L, Requested)]
    [InlineData(false, Stored, Requested)]
    public void Only_the_expiry_of_a_live_value_is_kept(bool keeps, long? stored, long? expected)
    {
        Start(keeps);
        Promise(Value(5, stored));

        AssertWrittenWith(expected);
    }

    [Fact]
    public void The_expiry_is_that_of_the_newest_entry_after_its_lift()
    {
        Start();
        Answer<PrepareReplica>(Holds(Value(4)), Holds(Value(5, Stored)));
        Promise(Answer<WriteReplica>(Taken, Taken).Entry);

        AssertWrittenWith(Stored);
    }

    [Fact]
    public void A_write_that_has_lost_to_another_keeps_that_ones_expiry()
    {
        var (_, winner) = Conflict();
        Promise(winner);

        AssertWrittenWith(winner.ExpiresAt);
    }

    [Fact]
    public void A_write_that_a_later_ballot_finds_applied_reports_its_own_expiry()
    {
        var (sent, successor) = Conflict();
        var built = new Promised(successor, [sent.Tag], MayHaveForgotten: false);
        Answer<PrepareReplica>(built, built);

        Assert.Equal(Stored, Stage.Client.ExpectMsg<Written>().ExpiresAt);
    }

    /// <summary>Without a condition, the ballots apply the write to whatever they find.</summary>
    private void Start(bool keeps = true)
    {
        var put = new PutEntity(Stage.Key, new Quorum(2, 3), Stage.Deadline, "v"u8.ToArray(), Requested);
        Begin(put with { KeepsExpiry = keeps });
    }

    private void Promise(Entry held) => Answer<PrepareReplica>(Holds(held), Holds(held));

    private (Entry Sent, Entry Other) Conflict()
    {
        Start();
        var ballot = Answer<PrepareReplica>(Holds(Value(5, Stored)), Holds(Value(5, Stored))).Ballot;
        var other = Entry.Put(Stage.Key, Version.Of(ballot.Milliseconds + 1000, 0, 1), default, Stored + 1);
        return (Answer<WriteReplica>(Taken, new Superseded(other.Version), new Superseded(other.Version)).Entry, other);
    }

    private void AssertWrittenWith(long? expiresAt)
    {
        Assert.Equal(expiresAt, Answer<WriteReplica>(Taken, Taken).Entry.ExpiresAt);
        Assert.Equal(expiresAt, Stage.Client.ExpectMsg<Written>().ExpiresAt);
    }
}
