using Simulator;

namespace KvSimulation.Plans;

/// <summary>
/// Draws which ranges the clients read. They are few: each asks every partition of a node, or of all.
/// </summary>
internal sealed class RangePlanner(RunOptions options)
{
    private const int FirstNumber = 2_000_000;

    private static readonly TimeSpan MeanInterval = TimeSpan.FromSeconds(4);

    private readonly SimulationRandom _chance = new(options.Seed, "ranges");

    public IEnumerable<PlannedRange> Plan()
    {
        var number = FirstNumber;
        for (var at = NextPause(); at < options.Length; at += NextPause())
            yield return Draw(number++, at);
    }

    private TimeSpan NextPause() => MeanInterval * -Math.Log(1 - _chance.NextDouble());

    private PlannedRange Draw(int number, TimeSpan at)
    {
        var (first, end) = DrawKeys();
        return new PlannedRange(
            number,
            at,
            _chance.Next(options.Clients),
            _chance.Next(options.Machines),
            IsCluster: _chance.Chance(0.5),
            first,
            end,
            Limit: _chance.Chance(0.3) ? 1 + _chance.Next(options.ColdKeys / 2) : null,
            Chunks: _chance.Chance(0.4) ? 1 + _chance.Next(3) : null)
        {
            Timeout = TimeSpan.FromSeconds(2) + (Latencies.PlainRounds * options.Latencies.Round),
        };
    }

    /// <summary>Everything, all from some key on, or what lies between two.</summary>
    private (string First, string? End) DrawKeys()
    {
        string[] keys = [ColdKey(), ColdKey()];
        Array.Sort(keys, StringComparer.Ordinal);
        return _chance.Next(3) switch
        {
            0 => ("a", null),
            1 => (keys[0], null),
            _ => (keys[0], keys[1]),
        };
    }

    private string ColdKey() => $"cold{_chance.Next(options.ColdKeys)}";
}
