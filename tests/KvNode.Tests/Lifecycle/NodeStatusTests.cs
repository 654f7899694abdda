using KvHttp.Traffic;
using KvMessages;
using KvNode.Lifecycle;

namespace KvNode.Tests.Lifecycle;

public sealed class NodeStatusTests
{
    private static readonly Quorum All = new(1, 1);
    private static readonly PutEntity Put = new(Key.Of("k"), All, TimeSpan.FromSeconds(1), default, null);
    private static readonly DeleteEntity Delete = new(Key.Of("k"), All, TimeSpan.FromSeconds(1));
    private static readonly GetEntity Get = new(Key.Of("k"), All, TimeSpan.FromSeconds(1));

    private readonly NodeStatus _status =
        new(DateTimeOffset.UnixEpoch, new TrafficRecorder(TimeProvider.System));

    public NodeStatusTests() => _status.Serve(url: null);

    [Fact]
    public void A_node_without_a_refusal_is_ready_and_accepts_all_requests()
    {
        Assert.Equal((NodeState.Ready, true, null), (_status.State, _status.IsReady, _status.Reason));
        Assert.Null(_status.WhyRefused(Put));
    }

    [Fact]
    public void The_state_and_the_reason_agree_while_a_check_changes()
    {
        var looks = 0;
        _status.AddCheck(() => looks++ == 0 ? "refilling" : null);

        var (before, after) = (_status.Condition, _status.Condition);

        Assert.Equal(NodeState.NotReady, before.State);
        Assert.Equal("refilling", before.Reason);
        Assert.Equal(NodeState.Ready, after.State);
        Assert.Null(after.Reason);
    }

    [Fact]
    public void A_refusal_applies_to_all_requests_until_it_is_cleared()
    {
        _status.Set("ring", new Refusal("another ring"));

        Assert.Equal((NodeState.NotReady, false, "another ring"), (_status.State, _status.IsReady, _status.Reason));
        Assert.All([Put, Delete, Get], (ClientRequest request) =>
            Assert.Equal("another ring", _status.WhyRefused(request)));

        _status.Set("ring", null);

        Assert.True(_status.IsReady);
        Assert.Null(_status.WhyRefused(Get));
    }

    [Fact]
    public void A_refusal_of_writes_lets_reads_pass()
    {
        _status.Set("clock", new Refusal("a wrong clock", OnlyWrites: true));

        Assert.False(_status.IsReady);
        Assert.Equal("a wrong clock", _status.WhyRefused(Put));
        Assert.Equal("a wrong clock", _status.WhyRefused(Delete));
        Assert.Equal("a wrong clock", _status.WhyRefused(new AddEntity(Put.Key, All, Put.Timeout, By: 1)));
        Assert.Null(_status.WhyRefused(Get));
    }

    [Theory]
    [InlineData(nameof(TransactionVerb.Get), null, null)]
    [InlineData(nameof(TransactionVerb.Delete), "a wrong clock", "a full disk")]
    [InlineData(nameof(TransactionVerb.Put), "a wrong clock", "a full disk")]
    public void A_transaction_that_writes_is_refused_as_a_put_is(string verb, string? byClock, string? byDisk)
    {
        var request = new TransactionRequest(
            [new(TransactionVerb.Get, Key.Of("other")), new(Enum.Parse<TransactionVerb>(verb), Put.Key)],
            All, Put.Timeout);

        _status.Set("clock", new Refusal("a wrong clock", OnlyWrites: true));
        Assert.Equal(byClock, _status.WhyRefused(request));
        _status.Set("clock", null);
        _status.PutRefusal = "a full disk";
        Assert.Equal(byDisk, _status.WhyRefused(request));
    }

    [Fact]
    public void A_failing_check_makes_the_node_not_ready_but_refuses_nothing()
    {
        var reason = (string?)"it is being refilled";
        _status.AddCheck(() => reason);

        Assert.Equal((NodeState.NotReady, reason), (_status.State, _status.Reason));
        Assert.Null(_status.WhyRefused(Put));

        reason = null;

        Assert.True(_status.IsReady);
    }

    [Fact]
    public void All_refusals_are_reported_and_the_node_is_ready_once_the_last_is_cleared()
    {
        _status.Set("clock", new Refusal("a wrong clock", OnlyWrites: true));
        _status.Set("ring", new Refusal("another ring"));

        Assert.Equal("a wrong clock; another ring", _status.Reason);
        Assert.Equal("another ring", _status.WhyRefused(Get));

        _status.Set("ring", null);
        Assert.False(_status.IsReady);
        _status.Set("clock", null);
        Assert.True(_status.IsReady);
    }

    [Fact]
    public void The_state_stopping_overrides_any_refusal()
    {
        _status.Set("ring", new Refusal("another ring"));
        _status.Stop();

        Assert.Equal(NodeState.Stopping, _status.State);
    }
}
