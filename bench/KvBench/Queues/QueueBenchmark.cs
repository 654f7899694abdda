using KvBench.Comparison;

namespace KvBench.Queues;

/// <summary>A comparison whose loads are job queues. It fails if a job was lost or finished twice.</summary>
/// <param name="rings">Ours comes first. They are left paused.</param>
internal sealed class QueueBenchmark(IReadOnlyList<Ring> rings, ComparisonOptions options)
{
    private const string Legend = """
        Rates, latencies and CPU times are those of whole jobs: adding, listing, claiming, finishing and lost races.
        The last table includes the warm-up and the trials. No job was lost or finished twice.

        """;

    private static readonly (string Name, string Title, int AddedAtOnce)[] Loads =
    [
        ("batched", $"jobs, {JobQueue.Workers} workers, added {JobQueue.BatchSize} at a time", JobQueue.BatchSize),
        ("single", $"jobs, {JobQueue.Workers} workers, added one at a time", 1),
    ];

    private readonly OrderedDictionary<(string Load, string Ring), JobQueue> _queues = [];

    public static IEnumerable<string> Rows => Loads.Select(load => load.Name);

    public async Task<string> Run()
    {
        await Task.WhenAll(rings.Select(ring => ring.Start()));
        OrderedDictionary<string, Workload> loads = [];
        foreach (var (name, title, addedAtOnce) in Loads.Where(load => options.Includes(load.Name)))
            loads[name] = await Open(name, title, addedAtOnce);

        var result = await new ComparisonBenchmark(rings, loads, options with { Only = [.. loads.Keys] }).Run();

        foreach (var ring in rings)
            await Audit(ring);
        return string.Join(
            '\n', new ComparisonTables(result).ToMarkdown(), Contention(), Legend, WarmUpReport.ToMarkdown(rings));
    }

    private async Task<Workload> Open(string name, string title, int addedAtOnce)
    {
        foreach (var ring in rings)
        {
            using var client = ring.Connect(ring.Leader ?? 0);
            _queues[(name, ring.Name)] = new JobQueue(name, addedAtOnce);
            await _queues[(name, ring.Name)].Fill(client);
        }

        return new Workload(title, Next) { Callers = JobQueue.Workers };

        Routine Next(int worker, Random random) =>
            new((ring, client) => _queues[(name, ring)].Work(worker, client, random));
    }

    /// <exception cref="InvalidOperationException">A job was lost or finished twice, or none was finished.</exception>
    private async Task Audit(Ring ring)
    {
        await ring.Resume();
        using var client = ring.Connect(ring.Leader ?? 0);
        foreach (var ((load, _), queue) in _queues.Where(queue => queue.Key.Ring == ring.Name))
        {
            if (queue.Finished == 0)
                throw new InvalidOperationException($"{ring.Name} has finished no job of the queue '{load}'");
            if (string.Join("; ", await queue.Faults(client)) is [_, ..] faults)
                throw new InvalidOperationException($"{ring.Name}'s queue '{load}' has jobs that are {faults}");
        }

        ring.Pause();
    }

    private string Contention()
    {
        var table = Markdown.Table("queue", "ring", "jobs finished", "pages a job", "lost races a job");
        foreach (var ((load, ring), queue) in _queues)
        {
            table.AddRow(
                load, ring, $"{queue.Finished:N0}", $"{(double)queue.Pages / queue.Finished:F2}",
                $"{(double)queue.Conflicts / queue.Finished:F2}");
        }

        return table.ToMarkDownString();
    }
}
