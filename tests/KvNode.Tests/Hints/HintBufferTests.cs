using KvNode.Hints;

namespace KvNode.Tests.Hints;

public sealed class HintBufferTests : ActorTest
{
    private static readonly RingMember Replica = HashRing.Of("a:1").Members[0];

    private readonly HintCounters _counters = new();

    [Fact]
    public void Beyond_its_capacity_hints_are_dropped_and_counted_until_it_is_emptied()
    {
        var box = new HintBuffer(capacity: 3_000, _counters, TimeProvider.System);
        for (var i = 0; i < 20; i++)
            box.Add(Replica, HintSamples.Hint(i).Entry, from: 3);

        var taken = box.Take().Count;
        Assert.InRange(taken, 5, 15);
        Assert.Equal(20 - taken, _counters[HintOutcome.DiskSlow]);

        box.Add(Replica, HintSamples.Hint(20).Entry, from: 3);
        Assert.Single(box.Take());
        Assert.Empty(box.Take());
    }

    [Fact]
    public void A_single_hint_may_be_larger_than_the_capacity()
    {
        var box = new HintBuffer(capacity: 10, _counters, TimeProvider.System);

        box.Add(Replica, HintSamples.Hint(1).Entry, from: 3);
        box.Add(Replica, HintSamples.Hint(2).Entry, from: 3);

        Assert.Single(box.Take());
        Assert.Equal(1, _counters[HintOutcome.DiskSlow]);
    }

    [Fact]
    public void The_store_is_notified_once_when_the_empty_buffer_gets_a_hint()
    {
        var box = new HintBuffer(capacity: 3_000, _counters, TimeProvider.System);
        box.Attach(TestActor);
        for (var round = 0; round < 2; round++)
        {
            box.Add(Replica, HintSamples.Hint(1).Entry, from: 3);
            box.Add(Replica, HintSamples.Hint(2).Entry, from: 3);
            ExpectMsg<HintsWaiting>();
            ExpectNoMsg(TimeSpan.FromMilliseconds(50));
            box.Take();
        }
    }
}
