namespace KvHttp.Metrics;

/// <summary>What was measured under one set of labels. Safe to use from all threads.</summary>
internal abstract class MetricSeries
{
    public abstract void Record(double value);

    /// <param name="name">The metric's name.</param>
    /// <param name="labels">The text between the braces.</param>
    public abstract void WriteTo(MetricsText text, string name, string labels);

    protected static void Add(ref double sum, double value)
    {
        for (var seen = Volatile.Read(ref sum); ;)
        {
            var found = Interlocked.CompareExchange(ref sum, seen + value, seen);
            if (found.Equals(seen))
                return;
            seen = found;
        }
    }
}
