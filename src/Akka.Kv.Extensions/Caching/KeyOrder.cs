namespace Akka.Kv.Extensions.Caching;

/// <summary>Makes the calls on each key take effect in the order in which they were made.</summary>
/// <remarks>
/// A key has at most three stages: a write that runs, the reads that follow it, side by side, and a batch that waits
/// for both. All later calls join that batch. Only its last write is sent, and its reads get the value of the write
/// before them, as if all had happened at that instant. So a busy key builds no queue. A read cannot take its value
/// from the running write in this way: another process may have replaced that before the read began.
/// </remarks>
internal sealed class KeyOrder
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Line> _lines = [];

    /// <summary>Takes its place before it returns.</summary>
    /// <returns>Why the write failed; null if it took effect.</returns>
    public async Task<Exception?> WriteAsync(string key, QueuedWrite write)
    {
        var (batch, isFirst) = Join(key, write);
        if (isFirst)
            await RunAsync(key, batch).ConfigureAwait(false);
        return await batch.ErrorOfAsync(write).ConfigureAwait(false);
    }

    public ReadTurn BeginRead(string key)
    {
        lock (_gate)
        {
            var line = LineOf(key);
            if (line.Waiting is { } batch)
                return new(batch.ErrorOfAsync(batch.Last), batch.Last, End: null);
            line.Reads++;
            return new(line.Running?.ErrorOfAsync(line.Running.Last), Source: null, () => EndRead(key));
        }
    }

    private (Batch Batch, bool IsFirst) Join(string key, QueuedWrite write)
    {
        lock (_gate)
        {
            var line = LineOf(key);
            if (line.Waiting is { } waiting)
            {
                waiting.Last = write;
                return (waiting, false);
            }

            var batch = line.Waiting = new Batch(write);
            Advance(key, line);
            return (batch, true);
        }
    }

    private async Task RunAsync(string key, Batch batch)
    {
        await batch.Turn.Task.ConfigureAwait(false);
        WriteOutcome outcome;
        try
        {
            outcome = await batch.Last.Send().ConfigureAwait(false);
        }
        catch (Exception e)
        {
            outcome = new(e, IsRemoved: false);
        }

        lock (_gate)
        {
            var line = _lines[key];
            line.Running = null;
            Advance(key, line);
        }

        batch.Done.SetResult(outcome);
    }

    private void EndRead(string key)
    {
        lock (_gate)
        {
            var line = _lines[key];
            line.Reads--;
            Advance(key, line);
        }
    }

    private Line LineOf(string key) => _lines.TryGetValue(key, out var line) ? line : _lines[key] = new();

    private void Advance(string key, Line line)
    {
        if (line.Running is not null || line.Reads > 0)
            return;
        line.Running = line.Waiting;
        line.Waiting = null;
        if (line.Running is { } next)
            next.Turn.SetResult();
        else
            _lines.Remove(key);
    }

    private sealed class Line
    {
        public Batch? Running { get; set; }

        public int Reads { get; set; }

        public Batch? Waiting { get; set; }
    }

    private sealed class Batch(QueuedWrite first)
    {
        /// <summary>It no longer changes once the batch has its turn.</summary>
        public QueuedWrite Last { get; set; } = first;

        public TaskCompletionSource Turn { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<WriteOutcome> Done { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>The removal after a failed write replaces the earlier ones as well as that write would.</summary>
        public async Task<Exception?> ErrorOfAsync(QueuedWrite write)
        {
            var outcome = await Done.Task.ConfigureAwait(false);
            return outcome.IsRemoved && !ReferenceEquals(write, Last) ? null : outcome.Error;
        }
    }

    /// <summary>A read's place in the <see cref="KeyOrder"/>. Later writes wait until it is disposed of.</summary>
    /// <param name="Earlier">Ends with the write before the read, and gives its error; null if there is none.</param>
    /// <param name="Source">That write, if the read takes its value instead of asking the store.</param>
    internal readonly record struct ReadTurn(Task<Exception?>? Earlier, QueuedWrite? Source, Action? End) : IDisposable
    {
        public void Dispose() => End?.Invoke();
    }
}
