using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws keys that are written once, deleted soon, and then only read. On other keys the next write would hide a value
/// that has come back.
/// </summary>
internal sealed class DeletionPlanner(RunOptions options)
    : OperationPlanner(options, "deletions", FirstNumber, options.Rate)
{
    private const int FirstNumber = 3_000_000;
    private const int Keys = 10;

    public override IEnumerable<PlannedOperation> Plan()
    {
        var (number, third) = (FirstNumber, Options.Length / 3);
        for (var key = 0; key < Keys; key++)
        {
            var put = Chance.Between(TimeSpan.Zero, third);
            var delete = Chance.Between(put, put + third);
            yield return Of(key, OperationKind.Put, put);
            yield return Of(key, OperationKind.Delete, delete);
            yield return Of(key, OperationKind.Get, Chance.Between(2 * third, Options.Length));
        }

        PlannedOperation Of(int key, OperationKind kind, TimeSpan at) =>
            Draw(number++, at, Chance.Next(Options.Clients)) with { Kind = kind, Key = $"deleted{key}" };
    }
}
