using System.Collections.Concurrent;

namespace Akka.Kv.Client.Batches;

/// <summary>Cuts any number of operations into requests that a node takes, and runs a few of them at a time.</summary>
internal sealed class Batch(Ring ring, string quorum)
{
    private const int MaxOperations = 256;
    private const int Concurrency = 4;

    /// <summary>A quarter of the usual limit, since a node with little memory takes less.</summary>
    private const int MaxSize = 1 << 20;

    private readonly BatchProgress _progress = new();
    private readonly ConcurrentQueue<FailedRequest> _failures = new();

    /// <summary>Why the remaining requests are not sent: they would be refused too, or wait for a dead ring.</summary>
    private volatile KvException? _stop;

    public async Task<IReadOnlyList<KvResult>> RunAsync(
        IEnumerable<KvOperation> operations, CancellationToken cancellationToken)
    {
        List<BatchSlot> slots = [.. operations.Select(operation => new BatchSlot(operation))];
        var parallel = new ParallelOptions
        {
            MaxDegreeOfParallelism = Concurrency,
            CancellationToken = cancellationToken,
        };
        try
        {
            foreach (var wave in WavesOf(slots))
                await Parallel.ForEachAsync(ChunksOf(wave), parallel, RunAsync).ConfigureAwait(false);
        }
        finally
        {
            // The cut is for the caller's repeat, so the rest of this batch must not use it up.
            ring.BatchCut.Ended(_failures);
        }

        return [.. slots.Select(slot => slot.Result!)];
    }

    /// <summary>The n-th operation on a key is in the n-th wave, since a request has no order or repeats.</summary>
    private static List<List<BatchSlot>> WavesOf(List<BatchSlot> slots)
    {
        var waves = new List<List<BatchSlot>>();
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var slot in slots)
        {
            var earlier = counts.GetValueOrDefault(slot.Operation.Key);
            counts[slot.Operation.Key] = earlier + 1;
            if (earlier == waves.Count)
                waves.Add([]);
            waves[earlier].Add(slot);
        }

        return waves;
    }

    private IEnumerable<List<BatchSlot>> ChunksOf(List<BatchSlot> wave)
    {
        var chunk = new List<BatchSlot>();
        var size = 0L;
        foreach (var slot in wave)
        {
            var more = BatchFormat.SizeOf(slot.Operation);
            var isFull = chunk.Count == MaxOperations || size + more > MaxSize;
            if (chunk.Count > 0 && (isFull || TrySplit(size + more)))
            {
                yield return chunk;
                chunk = [];
                size = 0;
            }

            chunk.Add(slot);
            size += more;
        }

        yield return chunk;
    }

    /// <summary>At a ring that hangs, each piece after a failure would cost another timeout.</summary>
    private bool TrySplit(long size) => _failures.IsEmpty && _stop is null && ring.BatchCut.TrySplit(size);

    private async ValueTask RunAsync(List<BatchSlot> chunk, CancellationToken cancellationToken)
    {
        var stop = _stop;
        var sending = new BatchChunk(ring, quorum, chunk, _progress, _failures.Enqueue);
        if (stop is null && await sending.RunAsync(cancellationToken).ConfigureAwait(false) is { } reason)
            _stop = stop = reason;
        foreach (var slot in chunk.Where(slot => slot.Result is null))
            slot.Fail(stop!);
    }
}
