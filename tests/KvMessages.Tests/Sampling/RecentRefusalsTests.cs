using KvMessages.Sampling;

namespace KvMessages.Tests.Sampling;

public sealed class RecentRefusalsTests
{
    private readonly RecentRefusals _recent = new();

    [Theory]
    [InlineData(false, 5.0)]
    [InlineData(false, 5.5, 5.6, 5.9, 6.0, 6.4)]
    [InlineData(false, 0.0, 5.0, 10.0, 15.0)]
    [InlineData(true, 5.0, 6.0, 7.0)]
    [InlineData(true, 0.0, 4.0, 9.0)]
    public void Only_refusals_that_go_on_are_an_overload(bool isOverload, params double[] seconds)
    {
        foreach (var second in seconds)
            RefuseMany(100, second);

        Assert.Equal(isOverload, At(seconds[^1]) is not null);
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(5, true)]
    public void A_few_refusals_a_second_are_no_overload_however_long_they_go_on(int perSecond, bool isOverload)
    {
        for (var second = 0; second <= 100; second++)
            RefuseMany(perSecond, second);

        Assert.Equal(isOverload, At(100) is not null);
    }

    [Fact]
    public void An_overload_ends_within_seconds_of_the_last_refusal_however_long_it_was()
    {
        for (var second = 0; second <= 1_000; second++)
            RefuseMany(100, second);

        Assert.Equal([1_000, 300, null], new[] { At(1_000)?.Requests, At(1_007)?.Requests, At(1_008)?.Requests });
    }

    [Fact]
    public void The_largest_client_is_found_by_cost_among_thousands_and_a_former_one_is_forgotten()
    {
        Refuse("former", cost: 1L << 40, second: 0);
        for (var second = 8; second <= 10; second++)
        {
            Refuse("large", cost: 10_000, second);
            for (var client = 0; client < 5_000; client++)
            {
                Refuse($"client{client}", cost: 1, second);
                Refuse("frequent", cost: 1, second);
            }
        }

        var overload = At(10)!;
        Assert.Equal(("large", 30_000L), overload.LargestClient);
        Assert.Equal((30_003L, 60_000L), (overload.Requests, overload.Cost));
        Assert.InRange(overload.Clients.Rows.Count, 2, 16);
    }

    private void RefuseMany(int count, double second)
    {
        for (var i = 0; i < count; i++)
            Refuse("a", cost: 1, second);
    }

    private void Refuse(string client, long cost, double second) =>
        _recent.Add(client, cost, TimeSpan.FromSeconds(second));

    private RefusedWork? At(double second) => _recent.OverloadAt(TimeSpan.FromSeconds(second));
}
