namespace KvBench.Queues;

/// <summary>What a store has answered to the writes that add and finish the jobs of one queue. Thread-safe.</summary>
internal sealed class Ledger
{
    private readonly Lock _lock = new();
    private readonly HashSet<string> _added = [];
    private readonly List<string> _finished = [];

    /// <summary>The jobs whose deletion has an unknown outcome.</summary>
    private readonly HashSet<string> _inDoubt = [];

    public int Finished => _finished.Count;

    public void Add(IEnumerable<string> jobs)
    {
        lock (_lock)
            _added.UnionWith(jobs);
    }

    /// <param name="answer">To the job's deletion.</param>
    public void Finish(string job, Answer answer)
    {
        lock (_lock)
        {
            if (answer.IsSuccess)
                _finished.Add(job);
            else if (answer != Answer.Conflict && !answer.IsRefusal)
                _inDoubt.Add(job);
        }
    }

    /// <summary>One line for each kind of fault. Call it when no worker runs.</summary>
    /// <param name="left">The jobs that the store still has.</param>
    public IEnumerable<string> Faults(IReadOnlyCollection<string> left)
    {
        (string What, string[] Jobs)[] faults =
        [
            ("lost", [.. _added.Except(_finished).Except(_inDoubt).Except(left)]),
            ("finished twice", [.. _finished.CountBy(job => job).Where(job => job.Value > 1).Select(job => job.Key)]),
            ("finished, but still there", [.. left.Intersect(_finished)]),
        ];
        return faults.Where(fault => fault.Jobs.Length > 0)
            .Select(fault => $"{fault.What}: {fault.Jobs.Length:N0}, such as {fault.Jobs[0]}");
    }
}
