using KvMessages;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

public sealed class ClientOutcomesTests
{
    private static readonly TimeSpan Usual = TimeSpan.FromSeconds(2);
    private static readonly GetEntity Get = new(Key.Of("k"), Quorum.Majority(3), Usual);

    private readonly ClientOutcomes _outcomes = new();

    [Theory]
    [InlineData(2, 3, 2000, true)]
    [InlineData(2, 3, 1700, true)]
    [InlineData(2, 3, 500, false)]
    [InlineData(3, 3, 2000, false)]
    [InlineData(1, 1, 2000, false)]
    public void Only_the_default_quorum_with_the_usual_time_is_ordinary(int ack, int from, int ms, bool isOrdinary)
    {
        var request = Get with { Quorum = new(ack, from), Timeout = TimeSpan.FromMilliseconds(ms) };

        Assert.Equal(isOrdinary, OutcomeRules.IsOrdinary(request, copies: 3, Usual));
    }

    [Fact]
    public void A_missing_key_is_a_success_and_a_clean_refusal_is_not_counted()
    {
        ClientReply[] replies =
            [new NotFound(2, 3), new NotEnoughReplicas(2, 1, 3, false, "late"), new Unavailable("full", Usual)];
        foreach (var reply in replies)
            _outcomes.Record(Get, ActorRefs.Nobody).Tell(reply, ActorRefs.NoSender);
        _outcomes.CheckSample(10 * Usual);

        var counted = _outcomes[RequestClass.Read].Take();

        Assert.Equal((1, 1, "late"), (counted.Succeeded, counted.Failed, counted.Failure));
        Assert.Equal(0, _outcomes[RequestClass.Read].Take().Count);
    }

    [Fact]
    public void A_request_that_is_never_answered_fails_once_after_its_deadline()
    {
        _outcomes.Record(Get, ActorRefs.Nobody);

        Assert.Equal([0, 1, 0], Enumerable.Range(0, 3).Select(_ =>
        {
            _outcomes.CheckSample(Usual);
            return _outcomes[RequestClass.Read].Take().Failed;
        }).ToList());
    }
}
