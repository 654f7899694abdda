namespace KvBench.Profiling;

/// <summary>
/// CPU and allocation profile of three nodes under each load: the first node coordinates, all three are replicas.
/// The two are taken one after the other, so that neither shows the other's cost.
/// </summary>
internal sealed class Profiler(TimeSpan turn, int connections)
{
    public async Task<string> Run()
    {
        await using var ring = new NodeRing();
        ring.SetVariable("DOTNET_PerfMapEnabled", "1");
        // perf finds the names of compiled C# only where code is mapped once.
        ring.SetVariable("DOTNET_EnableWriteXorExecute", "0");
        await ring.Start();
        await ring.Fill(DataSet.Usual);
        return await Profile(ring, DataSet.Usual.Puts with { Callers = connections })
            + await Profile(ring, DataSet.Usual.Gets with { Callers = connections });
    }

    private async Task<string> Profile(Ring ring, Workload load)
    {
        using var folder = new TestFolder();
        await ring.Load(load, Task.Delay(Scale.Seconds(30)));
        var processor = ProcessorProfile.Record(
            ring.Processes.Select(node => node.Id), turn, Path.Combine(folder.Path, "perf.data"));
        await ring.Load(load, processor);
        var allocation = AllocationProfile.Record(ring.ProcessOf(0).Id, turn);
        var tally = await ring.Load(load, Task.Delay(turn));
        return $"""
            ## {load.Title} 2/3: CPU, all three nodes

            {(await processor).ToMarkdown()}
            ## {load.Title} 2/3: allocation, the coordinating node

            {(await allocation).ToMarkdown(tally.Total.Entries)}

            """;
    }
}
