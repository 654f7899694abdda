using KvMessages;
using KvNode.Transactions.Forwarding;

namespace KvNode.Tests.Transactions.Forwarding;

public sealed class ArrivalsTests
{
    private const int Window = 1024;
    private const ulong Run = 7;

    private static readonly TimeSpan Until = TimeSpan.FromSeconds(10);

    private readonly Arrivals _arrivals = new(Run, Window);

    [Fact]
    public void Only_the_first_copy_of_a_forward_counts_in_any_order()
    {
        (ulong Origin, ulong Number)[] forwards = [(1, 2), (1, 1), (2, 1), (1, 2 + Window)];

        Assert.All(forwards, one => Assert.Equal(Arrival.InTime, Note(one.Origin, one.Number, TimeSpan.Zero)));
        Assert.All(forwards, one => Assert.Equal(Arrival.MayBeCopy, Note(one.Origin, one.Number, TimeSpan.Zero)));
    }

    [Fact]
    public void A_forward_is_late_from_its_deadline_on_unless_it_is_a_copy()
    {
        Assert.Equal(Arrival.InTime, Note(origin: 1, number: 1, Until - TimeSpan.FromMilliseconds(1)));

        Assert.Equal(Arrival.Late, Note(origin: 1, number: 2, Until));
        Assert.Equal(Arrival.MayBeCopy, Note(origin: 1, number: 1, Until));
    }

    [Fact]
    public void An_origin_is_forgotten_only_when_no_copy_of_its_forwards_can_count()
    {
        var end = Until + Arrivals.Memory;
        Note(origin: 1, number: 1, TimeSpan.Zero);

        _arrivals.Note(Forward(origin: 2, number: 1) with { Until = end }, end - TimeSpan.FromMilliseconds(1));
        Assert.Equal(2, _arrivals.Count);
        _arrivals.Note(Forward(origin: 3, number: 1) with { Until = end }, end);
        Assert.Equal(2, _arrivals.Count);

        Assert.Equal(Arrival.MayBeCopy, Note(origin: 1, number: 1, end));
    }

    [Fact]
    public void A_forward_to_an_earlier_run_does_not_count() => Assert.Equal(
        Arrival.ForOtherRun, _arrivals.Note(Forward(origin: 1, number: 1) with { TargetRun = 6 }, TimeSpan.Zero));

    private static ForwardTransaction Forward(ulong origin, ulong number) =>
        new([new TransactionOperation(TransactionVerb.Delete, Key.Of("k"))])
        {
            Origin = origin,
            Number = number,
            TargetRun = Run,
            Until = Until,
            MaxResultSize = 0,
        };

    private Arrival Note(ulong origin, ulong number, TimeSpan now) => _arrivals.Note(Forward(origin, number), now);
}
