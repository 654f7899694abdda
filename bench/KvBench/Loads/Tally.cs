using HdrHistogram;

namespace KvBench.Loads;

/// <summary>What a ring did in the turns of one closed loop. Failed requests count only as such.</summary>
/// <param name="entries">How many entries a request counts as.</param>
internal sealed class Tally(int entries = 1)
{
    private readonly Lock _lock = new();
    private readonly LongHistogram _latencies = new(TimeSpan.TicksPerHour, numberOfSignificantValueDigits: 3);
    private readonly List<Turn> _turns = [];
    private readonly Dictionary<string, int> _failures = [];
    private readonly Dictionary<int, int> _successes = [];

    public IReadOnlyList<Turn> Turns => _turns;

    /// <summary>All turns as one: a median would hide the rare compactions.</summary>
    public Turn Total => _turns.Aggregate(default(Turn), (sum, turn) => sum.Plus(turn));

    /// <summary>How many requests failed for each reason.</summary>
    public IReadOnlyDictionary<string, int> Failures => _failures;

    public int Failed => _failures.Values.Sum();

    /// <summary>Attempts that were repeated because a condition had failed.</summary>
    public int Conflicts { get; private set; }

    /// <summary>For each caller, its requests that succeeded before their turn's time was up.</summary>
    public IReadOnlyCollection<int> SuccessesOfCallers => _successes.Values;

    /// <summary>The longest time that a caller went without a success.</summary>
    public TimeSpan LongestWait { get; private set; }

    /// <summary>The latency of successful requests, in milliseconds; NaN if there are none.</summary>
    public double Latency(double percentile) => _latencies.TotalCount == 0
        ? double.NaN
        : TimeSpan.FromTicks(_latencies.GetValueAtPercentile(percentile)).TotalMilliseconds;

    /// <param name="wait">Since its caller's previous success.</param>
    public void Add(Answer answer, TimeSpan latency, TimeSpan wait)
    {
        lock (_lock)
        {
            if (answer.Failure is not { } reason)
                _latencies.RecordValue(latency.Ticks);
            else if (!answer.IsAbandoned)
                _failures[reason] = _failures.GetValueOrDefault(reason) + 1;
            if (wait > LongestWait)
                LongestWait = wait;
            Conflicts += answer.Conflicts;
        }
    }

    public void Credit(int caller, int successes)
    {
        lock (_lock)
            _successes[caller] = _successes.GetValueOrDefault(caller) + successes;
    }

    public void EndTurn(TimeSpan length, TimeSpan generator) =>
        _turns.Add(new Turn(_latencies.TotalCount * entries - Total.Entries, length, generator));

    public void ChargeLastTurn(TimeSpan servers, TimeSpan afterwards) =>
        _turns[^1] = _turns[^1] with { Servers = servers, Afterwards = afterwards };
}

/// <param name="Generator">The CPU time of this process.</param>
/// <param name="Servers">That of all servers during the load.</param>
/// <param name="Afterwards">Theirs for the flushes and compactions that the load left behind.</param>
internal readonly record struct Turn(
    long Entries, TimeSpan Length, TimeSpan Generator, TimeSpan Servers = default, TimeSpan Afterwards = default)
{
    /// <summary>Entries a second.</summary>
    public double Rate => Entries / Length.TotalSeconds;

    /// <summary>The same, counting the time that all cores need for what was left behind.</summary>
    public double SustainedRate => Entries / (Length + Afterwards / Environment.ProcessorCount).TotalSeconds;

    /// <summary>Microseconds an entry.</summary>
    public double ServerTime => (Servers + Afterwards).TotalMicroseconds / Entries;

    /// <summary>Microseconds an entry.</summary>
    public double GeneratorTime => Generator.TotalMicroseconds / Entries;

    public Turn Plus(Turn other) => new(
        Entries + other.Entries, Length + other.Length, Generator + other.Generator, Servers + other.Servers,
        Afterwards + other.Afterwards);
}
