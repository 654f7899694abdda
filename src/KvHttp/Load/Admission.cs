namespace KvHttp.Load;

/// <summary>
/// A request gets its memory in the <see cref="Room"/>, and then its turn in the <see cref="Windows"/>. Only a running
/// batch waits for memory while it holds a turn, and only within its timeout, so requests cannot deadlock.
/// </summary>
internal sealed class Admission
{
    public const string Stopping = "the node is stopping: use another node";

    /// <param name="onRefused">See <see cref="FairWindow"/>.</param>
    public Admission(
        HttpSettings settings, MemoryBudget memory, Action<string, long> onRefused, CancellationToken stopping)
    {
        Memory = memory;
        Room = new WaitingRoom(settings, memory, onRefused, stopping);
        Windows = new FairWindows(settings, onRefused, stopping);
        Batches = new Ceiling(
            (long)settings.Batch.MaxOpen * settings.Batch.Concurrency,
            "batches arrive faster than the node can run them (kv.batch.max-open)");
        memory.Returned += Room.OnReturned;
    }

    public MemoryBudget Memory { get; }

    public WaitingRoom Room { get; }

    public FairWindows Windows { get; }

    /// <summary>One permit for each operation that a batch runs at once.</summary>
    public Ceiling Batches { get; }

    public int Waiting => Room.Count + Windows.Queue.Count;

    /// <summary>
    /// Reads a page or a chunk. A scan asks for its turn first, since a queue of scans would hold all the memory. If
    /// the memory is short, the scan gives its turn back while it waits.
    /// </summary>
    /// <param name="read">Gets the time that is left.</param>
    public async ValueTask<ClientReply> ScanAsync(
        Requester from, Work work, MemoryNeed need, TimeSpan timeout, Func<TimeSpan, ValueTask<ClientReply>> read)
    {
        using (var turn = await Windows.Reads.EnterAsync(from, work, timeout))
        {
            if (turn.Refusal is not null || Room.TryEnter(need))
                return turn.Refusal ?? await ReadAsync(turn);
            timeout = turn.LeftOf(timeout);
        }

        try
        {
            var pass = await Room.EnterAsync(need, from, timeout);
            if (pass.Refusal is { } reason)
                return Windows.Queue.Overloaded with { Detail = reason };
            timeout = pass.LeftOf(timeout);
            using var turn = await Windows.Reads.EnterAsync(from, work, timeout);
            return turn.Refusal ?? await ReadAsync(turn);
        }
        finally
        {
            Room.EndOvertaking(need.Lease);
        }

        async ValueTask<ClientReply> ReadAsync(Turn turn)
        {
            var reply = await read(turn.LeftOf(timeout));
            turn.Report(reply);
            return reply;
        }
    }
}
