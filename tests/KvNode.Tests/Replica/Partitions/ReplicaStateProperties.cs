using FsCheck.Fluent;

namespace KvNode.Tests.Replica.Partitions;

public sealed class ReplicaStateProperties
{
    [Fact]
    public void Through_writes_reads_failures_and_restarts_it_lets_only_newer_entries_through_and_knows_who_saw_what()
    {
        var step = Gen.Choose(0, 9).SelectMany(action => Gen.Choose(0, 10_000).Select(number => (action, number)));
        Prop.ForAll(Gen.ListOf(step, 150).ToArbitrary(), steps =>
        {
            var model = new ReplicaModel();
            foreach (var (action, number) in steps)
                model.Do(action, number);
        }).Holds(cases: 300);
    }
}
