namespace Simulator.Tests.Persistence;

public sealed class CommitInDoubtTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [SimulatedFact]
    public void A_commit_in_doubt_lands_before_its_failure_is_reported_or_else_before_the_next_write()
    {
        using var world = new SimulationWorld(1);
        var node = new TestNode(world, "a");
        var store = SimulatedStore.Get(node.Start());
        var (early, late) = (0, 0);
        for (var number = 1L; number < 200; number += 2)
        {
            node.Node.Disk.Journal.IsInDoubt = true;
            var commit = Commit(number);
            node.Node.Disk.Journal.IsInDoubt = false;
            var isRead = world.Run(() => store.ReadAsync(state => state.Highest("l")), Second) == number;
            Assert.True(isRead || commit.IsFaulted);
            early += isRead && commit.IsFaulted ? 1 : 0;
            late += isRead ? 0 : 1;

            Assert.True(Commit(number + 1).IsCompletedSuccessfully);
            Assert.True(SimulatedStore.FileOf(node.Node.Disk).Durable.HasEvent("l", number));
        }

        Assert.True(early > 0 && late > 0, $"{early} landed early, and {late} late");

        Task Commit(long number)
        {
            var commit = store.CommitAsync(state => state.Add(new StoredEvent("l", number, default, default, "")));
            Assert.True(world.RunUntil(() => commit.IsCompleted, Second));
            return commit;
        }
    }
}
