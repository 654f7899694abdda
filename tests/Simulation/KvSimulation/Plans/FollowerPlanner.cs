namespace KvSimulation.Plans;

/// <summary>
/// Draws a follower of all keys, and often more of the transactions' keys. Each is killed and restarted every few
/// seconds, and may be slow.
/// </summary>
internal sealed class FollowerPlanner(RunOptions options)
{
    public const int FirstClient = WatchPlanner.FirstClient + 100;

    private readonly SimulationRandom _chance = new(options.Seed, "followers");
    private int _number = 5_500_000;

    /// <summary>So that many cuts meet a transaction.</summary>
    public static IReadOnlyList<string> Settings { get; } = [$"{DrawnLimits.Prefix}cut-interval = 500ms"];

    public List<PlannedWatch> Requests() =>
    [
        .. Enumerable.Range(0, options.HasTransactions ? Pick(1, 2, 2, 4) : 1)
            .SelectMany(index => Processes(FirstClient + index, index == 0 ? "" : TransactionKeys.Prefix)),
    ];

    private IEnumerable<PlannedWatch> Processes(int client, string prefix)
    {
        for (TimeSpan at = UpTo(seconds: 2), next; at < options.Length; at = next)
        {
            next = at + UpTo(Pick(3, 10, 20));
            TimeSpan? length = next < options.Length && _chance.Chance(0.3) ? (next - at) * _chance.NextDouble() : null;
            var save = new PlannedSave(
                _number++, at, client, _chance.Next(options.Machines), prefix, Pick(8, 40), options.RangeTimeout)
            {
                Pause = TimeSpan.FromMilliseconds(Pick(0, 30, 200)),
            };
            yield return new PlannedWatch(
                _number++, at, client, _chance.Next(options.Machines), prefix, length, options.RangeTimeout)
            {
                Backup = save,
                Pause = TimeSpan.FromMilliseconds(Pick(0, 0, 30, 300)),
                Resumes = _chance.Chance(0.7),
            };
        }
    }

    private TimeSpan UpTo(int seconds) => _chance.Between(TimeSpan.FromSeconds(0.1), TimeSpan.FromSeconds(seconds));

    private int Pick(params int[] choices) => choices[_chance.Next(choices.Length)];
}
