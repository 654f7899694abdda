namespace KvBench.Comparison;

/// <summary>The loads of the comparison.</summary>
internal static class Workloads
{
    public const int BatchSize = 100;

    /// <summary>Large values come last: they leave the most work behind.</summary>
    /// <param name="keys">At least <see cref="BatchSize"/>.</param>
    public static OrderedDictionary<string, Workload> ByName(int keys)
    {
        var (small, records) = (new DataSet(keys), new DataSet(keys, 1_000, "user"));
        var own = small with { Prefix = "own" };
        var (large, huge) = (new DataSet(1_000, 100_000, "large"), new DataSet(100, 1_000_000, "huge"));
        var oneGet = small.Gets with { Title = "GET, one caller", Callers = 1 };
        return new()
        {
            ["put"] = small.Puts,
            ["get"] = small.Gets,
            ["put-shared"] = Shared(small.Puts),
            ["get-shared"] = Shared(small.Gets),
            ["put-dotnet"] = FromDotNet(small.Puts),
            ["get-dotnet"] = FromDotNet(small.Gets),
            ["put-dotnet-shared"] = Shared(FromDotNet(small.Puts)),
            ["get-dotnet-shared"] = Shared(FromDotNet(small.Gets)),
            ["put-one"] = small.Puts with { Title = "PUT, one caller", Callers = 1 },
            ["get-one"] = oneGet,
            ["get-one-dotnet"] = FromDotNet(oneGet),
            ["get-one-dotnet-shared"] = Shared(FromDotNet(oneGet)),
            ["conditional"] = new("conditional PUT", (caller, random) => new PutIfUnchanged(own.PutOf(caller, random))),
            ["ycsb-a"] = records.Mix("YCSB A: 50 % writes", puts: 0.5, Zipfian.Draw),
            ["ycsb-b"] = records.Mix("YCSB B: 5 % writes", puts: 0.05, Zipfian.Draw),
            ["batch"] = new("entries in batches of 100, 16 callers", (_, random) => RandomBatch(small, random))
            {
                Callers = 16,
                Entries = BatchSize,
                Data = small,
            },
            ["large"] = large.Puts with { Title = "PUT of 100 KB, 16 callers", Callers = 16, Data = null },
            ["get-large"] = large.Gets with { Title = "GET of 100 KB, 16 callers", Callers = 16 },
            ["huge"] = huge.Puts with { Title = "PUT of 1 MB, 16 callers", Callers = 16, Data = null },
        };
    }

    private static Workload Shared(Workload load) =>
        load with { Title = $"{load.Title}, shared requests", SharesRequests = true };

    private static Workload FromDotNet(Workload load) =>
        load with { Title = $"{load.Title}, .NET clients", UsesLibrary = true };

    /// <summary>Neither store lets a batch repeat a key, so each put draws from its own part of them.</summary>
    private static Batch RandomBatch(DataSet data, Random random)
    {
        var part = data.Count / BatchSize;
        return new([.. Enumerable.Range(0, BatchSize).Select(i => data.PutOf(i * part + random.Next(part), random))]);
    }
}
