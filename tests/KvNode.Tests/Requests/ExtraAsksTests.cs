using KvNode.Requests;

namespace KvNode.Tests.Requests;

public sealed class ExtraAsksTests
{
    private static readonly TimeSpan Idle = TimeSpan.Zero;

    private readonly ManualTime _time = new();

    [Fact]
    public void The_budget_starts_full_and_earns_a_tenth_of_the_required_asks()
    {
        var extra = Of(budget: 0.1);
        Assert.Equal(ExtraAsks.Most, Hedges(extra, tries: 1_000));

        extra.Earn(200);

        Assert.Equal(20, Hedges(extra, tries: 1_000));
        Assert.Equal(ExtraAsks.Most + 20, extra.Hedges);
    }

    [Fact]
    public void Under_load_that_never_ends_no_more_than_the_share_is_asked()
    {
        var extra = Of(budget: 0.1);
        var hedges = 0;
        for (var read = 0; read < 100_000; read++)
        {
            extra.Earn(2);
            hedges += extra.TryHedge() ? 1 : 0;
        }

        Assert.InRange(hedges, 20_000, 20_000 + ExtraAsks.Most);
    }

    [Theory]
    [InlineData(128 << 10, 2_000)]
    [InlineData(1 << 20, 250)]
    public void Reads_of_large_values_earn_fewer_hedges(int size, int earned)
    {
        var extra = Of(budget: 0.1);
        var hedges = 0;
        for (var read = 0; read < 10_000; read++)
        {
            extra.Earn(2);
            hedges += extra.TryHedge() ? 1 : 0;
            extra.Discount(2, size);
        }

        Assert.InRange(hedges, earned, earned + ExtraAsks.Most);
    }

    [Fact]
    public void A_node_with_few_requests_has_some_a_second_for_free()
    {
        var extra = Of(budget: 0.1);
        Hedges(extra, tries: 1_000);
        _time.Milliseconds += 500;

        Assert.Equal(ExtraAsks.FreePerSecond / 2, Hedges(extra, tries: 1_000));
    }

    [Fact]
    public void No_more_is_saved_than_there_is_room_for()
    {
        var extra = Of(budget: 1);
        extra.Earn(1_000_000);
        _time.Milliseconds += 3_600_000;

        Assert.Equal(ExtraAsks.Most, Hedges(extra, tries: 1_000));
    }

    [Fact]
    public void Without_a_budget_nothing_more_is_asked()
    {
        var extra = Of(budget: 0);
        extra.Earn(1_000_000);

        Assert.False(extra.TryHedge());
        Assert.False(extra.TryCompare(1, Idle));
    }

    [Fact]
    public void Comparisons_leave_half_to_hedges()
    {
        var extra = Of(budget: 0.1, compareShare: 1);

        Assert.Equal(ExtraAsks.Most / 2, Enumerable.Range(0, 1_000).Count(_ => extra.TryCompare(1, Idle)));
        Assert.Equal(ExtraAsks.Most / 2, Hedges(extra, tries: 1_000));
        Assert.Equal(ExtraAsks.Most / 2, extra.Comparisons);
    }

    [Fact]
    public void The_reads_sampled_for_comparison_follow_no_fixed_period()
    {
        var extra = Of(budget: 1, compareShare: 0.1);
        var places = new int[10];
        for (var read = 0; read < 10_000; read++)
        {
            extra.Earn(2);
            places[read % places.Length] += extra.TryCompare(1, Idle) ? 1 : 0;
        }

        Assert.InRange(places.Sum(), 950, 1_050);
        Assert.All(places, count => Assert.InRange(count, 50, 150));
    }

    [Fact]
    public void Comparisons_ask_so_many_a_second_at_most()
    {
        var extra = Of(budget: 1, compareShare: 1, compareRate: 20);
        Assert.Equal(10, Compared(extra));

        _time.Milliseconds += 500;

        Assert.Equal(5, Compared(extra));
        Assert.Equal(30, extra.Comparisons);
        Assert.Equal(0, Compared(Of(budget: 1, compareShare: 1, compareRate: 0)));
    }

    [Fact]
    public void A_node_that_is_busy_compares_nothing()
    {
        var extra = Of(budget: 1, compareShare: 1);

        Assert.False(extra.TryCompare(1, Stage.Reads.BusyAfter + TimeSpan.FromTicks(1)));
        Assert.True(extra.TryCompare(1, Stage.Reads.BusyAfter));
    }

    private static int Hedges(ExtraAsks extra, int tries) =>
        Enumerable.Range(0, tries).Count(_ => extra.TryHedge());

    /// <summary>Reads that compare two replicas.</summary>
    private static int Compared(ExtraAsks extra) =>
        Enumerable.Range(0, 1_000).Count(_ => extra.TryCompare(2, Idle));

    private ExtraAsks Of(double budget, double compareShare = 0, int compareRate = 1_000_000) =>
        new(Stage.Reads with { Budget = budget, CompareShare = compareShare, CompareRate = compareRate }, _time);
}
