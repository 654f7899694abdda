using KvMessages;
using KvMessages.Wire;
using KvNode.Ranges;

namespace KvNode.Tests.Ranges;

/// <summary>Lists what some nodes hold as a coordinator does, with real scans and messages.</summary>
internal sealed class ListedRing(params Entry[][] stores)
{
    private const int ChunkSize = 256 * 1024;

    private readonly MemoryTable[] _tables = [.. stores.Select(TableOf)];

    public int ScanLimit { get; init; } = 10_000;

    public int MaxScans { get; init; } = 16;

    /// <summary>What a quorum read finds for a key with an intent.</summary>
    public Func<Key, Entry?> Read { get; init; } = key => throw new InvalidOperationException($"{key} has no intent");

    /// <summary>The node that is first asked for values; null = the listing has only their sizes.</summary>
    public int? SourceOfValues { get; init; }

    /// <summary>True, as in an export: the other nodes omit small values too.</summary>
    public bool WaitsForAll { get; init; } = true;

    /// <summary>The bytes of the values that each node has sent.</summary>
    public int[] ValueBytes { get; } = new int[stores.Length];

    public int Rounds { get; private set; }

    /// <summary>The entries that all nodes have sent.</summary>
    public int Sent { get; private set; }

    /// <returns>The keys with their sizes, and the folders, of all pages.</returns>
    public List<string> List(string? delimiter = null, int limit = 1000)
    {
        var folders = delimiter is null ? null : new FolderRule(PrefixLength: 0, Key.Of(delimiter));
        var listed = new List<string>();
        Key? after = null;
        do
        {
            var next = ListPage(folders, limit, after, listed) is { } key ? folders?.Behind(key) ?? key : null;
            Assert.True(next is null || next.CompareTo(after) > 0, "the page did not advance");
            after = next;
        }
        while (after is not null);

        return listed;
    }

    public static string NameOf(Entry entry, int size, FolderRule? folders) =>
        folders?.FolderOf(entry.Key)?.ToString() ?? $"{entry.Key} {size}";

    private static MemoryTable TableOf(Entry[] rows)
    {
        var table = new MemoryTable();
        table.Put(rows);
        return table;
    }

    private static T Carried<T>(T message)
        where T : class => (T)MessageFormat.Read(MessageFormat.Write(message), MessageFormat.ManifestOf(message));

    private Key? ListPage(FolderRule? folders, int limit, Key? after, List<string> listed)
    {
        var time = TimeSpan.FromMinutes(1);
        var keysOnly = SourceOfValues is null;
        var request = new RangeEntities(RangeSamples.First, null, limit, IsCluster: true, Quorum.Majority(3), time)
        {
            Listing = new ListingPage(AfterStart: false, keysOnly) { Folders = folders, WantsSizes = true },
            WaitsForAll = WaitsForAll,
        };
        var budget = new ListingBudget(ScanLimit, ListingSettings.Default.PageSize, MaxScans);
        var intents = new ResolvedIntents(keysOnly);
        var merge = new RangeMerge(_tables.Length, limit, RangeSamples.Now, budget, folders) { Intents = intents };
        if (SourceOfValues is { } self)
            merge.TakeValuesFrom(self);
        var orders = new PageOrders(
            request, merge, [.. _tables.Select(_ => new PageQuota(1, _tables.Length, ChunkSize))],
            new RangeSettings(1, ChunkSize, ScanLimit, time, time, time, Threads: 1), RangeSamples.Now);
        while (!merge.IsDone)
        {
            Assert.True(++Rounds < 10_000, "the listing does not end");
            if (merge.KeysToRead() is { Count: > 0 } keys)
                intents.Set(keys, [.. keys.Select(Read)]);
            else
                AskAll(orders, after);
            var sizes = new List<int>();
            listed.AddRange(merge.Take(int.MaxValue, sizes)
                .Select((entry, i) => NameOf(entry, keysOnly ? sizes[i] : entry.Value.Length, folders)));
        }

        return merge.HasEnded ? null : Assert.IsType<Key>(merge.Next);
    }

    private void AskAll(PageOrders orders, Key? after)
    {
        foreach (var source in Enumerable.Range(0, _tables.Length).Where(orders.WantsPage))
            orders.Add(source, Scan(source, orders.NextOf(source, after)));
    }

    private ScannedPage Scan(int source, ScanPage order)
    {
        var known = Carried(order);
        using var reader = _tables[source].OpenReader();
        using var scan = SnapshotScan.Begin(reader, known);
        var page = Carried(scan.Read(known, ScanLimit));
        Sent += page.Entries.Count;
        ValueBytes[source] += page.Entries.Sum(entry => entry.Value.Length);
        return page;
    }
}
