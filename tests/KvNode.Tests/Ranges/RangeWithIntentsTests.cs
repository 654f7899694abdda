using KvNode.Requests;

namespace KvNode.Tests.Ranges;

/// <summary>A range over the cluster that meets a transaction, which has replaced k1 but not yet k2.</summary>
public sealed class RangeWithIntentsTests : RangeCoordinatorTest
{
    [Fact]
    public void A_range_shows_the_outcome_of_an_intent_and_not_the_value_under_it()
    {
        ReachIntent().Answer(new Resolved([RangeSamples.Of("k2", 2)]));

        var chunk = Client.ExpectMsg<RangeChunk>();
        Assert.Equal(["k2 2", "k3 1"], Shown(chunk));
        Assert.True(chunk.IsLast);
    }

    [Fact]
    public void A_range_fails_if_it_cannot_learn_the_outcome()
    {
        var failure = new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: false, "the slot has no majority");

        ReachIntent().Answer(failure);

        Assert.Same(failure, Client.ExpectMsg<ClientReply>());
    }

    private PassedOn ReachIntent()
    {
        Stage.Replication.Intents = new ProbeResolver(TestActor);
        Start();
        var locked = ProbeResolver.WithIntent(RangeSamples.Of("k2", 1));
        foreach (var node in Servers.Keys)
            Answer(node, [RangeSamples.Of("k1", 2), locked, RangeSamples.Of("k3", 1)], next: null);
        var first = Client.ExpectMsg<RangeChunk>();
        Assert.Equal(["k1 2"], Shown(first));
        Client.Send(first.Stream, NextChunk.Instance);
        var read = ExpectMsg<PassedOn>();
        Assert.Equal(locked.Key, Assert.Single(read.Keys));
        return read;
    }
}
