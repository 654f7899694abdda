using KvHistory;

namespace KvSimulation.Tests.Support;

/// <summary>
/// How often what is special about values that expire has happened: without it their checkers see nothing.
/// </summary>
/// <param name="Expired">Reads that found nothing, though the last write was a value.</param>
/// <param name="Cleared">Reads of a value that was put for ever in the place of one that had a time to live.</param>
/// <param name="Swept">Tombstones of values on replicas.</param>
internal sealed record BriefValues(int Expired, int Cleared, int Swept)
{
    public static BriefValues operator +(BriefValues one, BriefValues other) =>
        new(one.Expired + other.Expired, one.Cleared + other.Cleared, one.Swept + other.Swept);

    public static BriefValues Of(RunResult run)
    {
        var writes = run.History.Operations.Where(operation => operation.IsWrite).ToLookup(write => write.Key);
        var reads = run.History.Operations.Where(
            read => read is { IsWrite: false, IsAcknowledged: true, IsQuorum: true });
        var expiring = writes.SelectMany(ofKey => ofKey)
            .Where(put => put is { ExpiresAt: not null, Version: not null })
            .Select(put => put.Version!.Value).ToHashSet();
        return new BriefValues(
            reads.Count(read => read.Value is null && LastBefore(read, writes[read.Key]) is { Value: not null }),
            reads.Count(read => read is { Value: not null, ExpiresAt: null }
                && writes[read.Key].Any(write => write.ExpiresAt is not null && write.Version < read.Version)),
            run.Replicas.Sum(replica => replica.Entries.Values.Count(
                entry => entry.Value is null && expiring.Contains(entry.Tag))));
    }

    /// <summary>Null when that is not certain.</summary>
    private static Operation? LastBefore(Operation read, IEnumerable<Operation> writes)
    {
        var last = writes.Where(write => write.Start <= read.End).MaxBy(write => write.Start);
        return last is { IsAcknowledged: true } && last.Precedes(read) ? last : null;
    }
}
