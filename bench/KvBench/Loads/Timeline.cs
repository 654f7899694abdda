namespace KvBench.Loads;

/// <summary>The requests of one phase of a paced load.</summary>
internal sealed class Timeline(IReadOnlyCollection<Exchange> exchanges, TimeSpan length)
{
    public IReadOnlyCollection<Exchange> Exchanges => exchanges;

    public TimeSpan Length => length;

    public int Count => exchanges.Count;

    public int Failed => exchanges.Count(exchange => !exchange.Answer.IsSuccess);

    public int SuccessesBeforeEnd =>
        exchanges.Count(exchange => exchange.Answer.IsSuccess && exchange.Due + exchange.Took <= length);

    /// <summary>The failed requests that the store has refused.</summary>
    public int Refused => exchanges.Count(exchange => exchange.Answer.IsRefusal);

    /// <summary>The failed requests that the store has never seen.</summary>
    public int NotSent => exchanges.Count(exchange => exchange.Answer == Answer.NotSent);

    /// <inheritdoc cref="Tally.Failures"/>
    public IEnumerable<KeyValuePair<string, int>> Failures =>
        exchanges.Select(exchange => exchange.Answer.Failure).OfType<string>().CountBy(reason => reason);

    /// <summary>For counts and latencies over several phases. A request keeps its time within its own phase.</summary>
    public static Timeline Pool(IReadOnlyList<Timeline> phases) => new(
        [.. phases.SelectMany(phase => phase.Exchanges)], TimeSpan.FromTicks(phases.Sum(phase => phase.Length.Ticks)));

    public Timeline Between(TimeSpan from, TimeSpan to) =>
        new([.. exchanges.Where(exchange => exchange.Due >= from && exchange.Due < to)], to - from);

    /// <inheritdoc cref="Tally.Latency"/>
    public double Latency(double percentile)
    {
        var tally = new Tally();
        foreach (var (_, took, answer) in exchanges)
            tally.Add(answer, took, took);
        return tally.Latency(percentile);
    }

    /// <summary>The end of the last window that fails the condition; zero if none fails.</summary>
    public TimeSpan Until(TimeSpan window, Func<Timeline, bool> condition) => window * Enumerable
        .Range(1, (int)(length / window))
        .LastOrDefault(number => !condition(Between((number - 1) * window, number * window)));
}

/// <param name="Due">When it was to be sent, since its phase began.</param>
/// <param name="Took">The time from then until the answer was read.</param>
internal readonly record struct Exchange(TimeSpan Due, TimeSpan Took, Answer Answer);
