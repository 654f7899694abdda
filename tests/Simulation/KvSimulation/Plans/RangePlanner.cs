namespace KvSimulation.Plans;

/// <summary>
/// Draws which ranges the clients read. They are few: each asks every partition of a node, or of all.
/// </summary>
internal sealed class RangePlanner(RunOptions options)
{
    private const int FirstNumber = 2_000_000;

    /// <summary>Digits make many small folders, some named like a key; letters a few large ones.</summary>
    private static readonly string?[] Delimiters = [null, "1", "2", "d", "e"];

    private readonly TimeSpan _meanInterval = TimeSpan.FromSeconds(options.IsConcentrated ? 1 / options.Emphasis : 4);
    private readonly SimulationRandom _chance = new(options.Seed, "ranges");
    private readonly SimulationRandom _listings = new(options.Seed, "listings");

    public IEnumerable<PlannedRange> Plan()
    {
        var number = FirstNumber;
        for (var at = NextPause(); at < options.Length; at += NextPause())
            yield return PerhapsListing(Draw(number++, at));
    }

    private PlannedRange PerhapsListing(PlannedRange range) => range.IsCluster && _listings.Chance(0.5)
        ? range with
        {
            FirstKey = "a",
            EndKey = null,
            Limit = null,
            Chunks = null,
            PageSize = 1 + (options.ColdKeys / 5) + _listings.Next(options.ColdKeys),
            Delimiter = Delimiters[_listings.Next(Delimiters.Length)],
        }
        : range;

    private TimeSpan NextPause() => _meanInterval * -Math.Log(1 - _chance.NextDouble());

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
            Timeout = options.RangeTimeout,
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
