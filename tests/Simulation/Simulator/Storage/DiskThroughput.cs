namespace Simulator;

/// <summary>How fast a disk takes a journal's events.</summary>
/// <param name="EntriesIn">Counts the entries of an event, each of which takes <paramref name="PerEntry"/>.</param>
internal sealed record DiskThroughput(double BytesPerSecond, TimeSpan PerEntry, Func<object, int> EntriesIn)
{
    public TimeSpan TimeOf(object @event, int bytes) =>
        TimeSpan.FromSeconds(bytes / BytesPerSecond) + (EntriesIn(@event) * PerEntry);
}
