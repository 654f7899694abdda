using System.Diagnostics.Metrics;

namespace KvNode.Watches;

/// <summary>Counts a node's watches and their work. Only the <see cref="WatchHub"/> writes.</summary>
internal sealed class WatchMetrics
{
    private readonly long[] _open = new long[2];
    private readonly long[] _events = new long[4];
    private long _reads;

    public WatchMetrics(Meter meter)
    {
        meter.CreateObservableGauge(
            "kv.watch.open", () => ByKind(_open, "key", "prefix"), "{watch}", "Open long polls and streams.");
        meter.CreateObservableCounter(
            "kv.watch.events", () => ByKind(_events, "put", "delete", "reset", "synced"), "{event}",
            "Events sent to streams.");
        meter.CreateObservableCounter(
            "kv.watch.reads", () => Volatile.Read(ref _reads), "{read}", "Quorum reads made for watches.");
    }

    public void CountOpen(WatchRequest request, int change) => _open[request is WatchKey ? 0 : 1] += change;

    public void CountRead() => _reads++;

    public void Count(WatchEvent sent) =>
        _events[sent switch { WatchPut => 0, WatchDelete => 1, WatchReset => 2, _ => 3 }]++;

    private static IEnumerable<Measurement<long>> ByKind(long[] counts, params string[] kinds) =>
        counts.Zip(kinds, (count, kind) => new Measurement<long>(count, KeyValuePair.Create("kind", (object?)kind)));
}
