using KvMessages.Replica;
using KvNode.Ring;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>A range with one key, which runs from time 1 to time 2.</summary>
public sealed class PageCheckerTests
{
    private static readonly Key Start = Key.Of("a");
    private static readonly Entry Value = Entry.Put(Key.Of("k"), Version.Of(5, 0, 0), "value"u8.ToArray());
    private static readonly Entry Deleted = Entry.Tombstone(Value.Key, Version.Of(6, 0, 0));

    private readonly RecordedRing _ring = new();

    public PageCheckerTests() => _ring.Commit(Value, 0);

    [Theory, InlineData(3, 2, 0), InlineData(3, 1, 1), InlineData(5, 4, 0), InlineData(5, 3, 1)]
    public void The_pages_cover_a_majority_of_every_partition(int nodes, int sending, int objections)
    {
        _ring.State = RecordedRing.Of(nodes);
        for (var node = 0; node < sending; node++)
            Send(node, Value);
        Assert.Equal(objections, ObjectionsTo(Value).Count);
    }

    [Fact]
    public void A_page_from_before_the_request_does_not_count()
    {
        _ring.Now = 0;
        Send(0, Value);
        _ring.Now = 1;
        Send(1, Value);
        Assert.Single(ObjectionsTo(Value));
    }

    [Fact]
    public void A_page_does_not_count_behind_its_end()
    {
        Send(0, Value);
        Send(1, new ScannedPage([], Next: Key.Of("b")));
        Assert.Contains("passes 'k'", Assert.Single(ObjectionsTo(Value)));
    }

    [Theory, InlineData(true, 1), InlineData(false, 0)]
    public void The_newest_entry_of_the_quorum_wins(bool isShown, int objections)
    {
        Send(0, Value);
        Send(1, Deleted);
        Assert.Equal(objections, ObjectionsTo(isShown ? [Value] : []).Count);
    }

    [Fact]
    public void A_value_that_the_quorum_has_sent_is_not_passed()
    {
        Send(0, Value);
        Send(1);
        Assert.Contains("shows 'k' as no row", Assert.Single(ObjectionsTo()));
    }

    [Fact]
    public void A_run_that_is_left_out_may_hide_a_tombstone()
    {
        var partitions = new PartitionSet();
        partitions.Add(Value.Key.Partition);
        Entry[] ends = [Entry.Tombstone(Start, Deleted.Version), Entry.Tombstone(Key.Of("z"), Deleted.Version)];
        Send(0, Value);
        Send(1, new ScannedPage(ends, Next: null) { Omissions = new Omissions(Runs: [1], partitions, Cuts: []) });
        Assert.Single(ObjectionsTo(Value));
    }

    [Theory, InlineData(new[] { 1, 2, 3 }, 0), InlineData(new[] { 2, 3 }, 1)]
    public void During_a_catch_up_the_former_owners_count_too(int[] sending, int objections)
    {
        var ring = RecordedRing.Of(nodes: 4);
        _ring.State = ring.With(ring.Nodes[0] with { Status = RingStatus.Departing })
            .With(ring.Nodes[3] with { Status = RingStatus.Arriving });
        foreach (var node in sending)
            Send(node, Value);
        Assert.Equal(objections, ObjectionsTo(Value).Count);
    }

    private void Send(int node, params Entry[] entries) => Send(node, new ScannedPage(entries, Next: null));

    private void Send(int node, ScannedPage page) =>
        _ring.Answer(node, new ScanPage(Start, AfterStart: false, End: null, LiveAt: null, 10, 1000), page);

    private List<string> ObjectionsTo(params Entry[] shown)
    {
        var request = new RangeEntities(Start, End: null, Limit: 10, IsCluster: true, new Quorum(2, 3), default);
        var chunk = new RangeChunk(shown, IsLast: true, ActorRefs.Nobody, Acks: 2, From: 3);
        _ring.Ledger.Pages.Told.Add(new ToldChunk(RunOptions.AddressOf(0), 1, 2, request, After: null, chunk));
        return [.. new PageChecker(_ring.Ledger, _ring.Quorums, new Tally()).Objections()];
    }
}
