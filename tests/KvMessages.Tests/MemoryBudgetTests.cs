using KvMessages.Client;

namespace KvMessages.Tests;

public class MemoryBudgetTests
{
    private const int Quarter = 1 << 20;

    private readonly MemoryBudget _budget = new(4 * Quarter);

    [Fact]
    public void The_last_quarter_is_left_to_small_leases()
    {
        Assert.Equal(3, Admitted(Quarter));
        Assert.Equal(Quarter / MemoryBudget.SmallLease, Admitted(MemoryBudget.SmallLease));
        Assert.Equal(_budget.Limit, _budget.Used);
    }

    [Fact]
    public void Values_above_the_whole_budget_pass_one_at_a_time() => Assert.Equal(1, Admitted(100 * Quarter));

    [Fact]
    public void The_last_holder_returns_the_bytes()
    {
        var lease = _budget.Lease();
        Assert.True(lease.TryGrowTo(Quarter));
        lease.Share().Dispose();
        Assert.Equal(Quarter, _budget.Used);

        lease.Dispose();

        Assert.Equal(0, _budget.Used);
    }

    private int Admitted(long bytes) => ParallelEnumerable.Range(0, 100).Count(_ => _budget.Lease().TryGrowTo(bytes));
}
