using System.Runtime.CompilerServices;
using Akka.Kv.Client;

namespace Released.Client;

/// <summary>A user's program, compiled against the client of 7476095. Its arguments are the nodes' URLs.</summary>
internal static class Tour
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private static async Task Main(string[] urls)
    {
        var options = new KvClientOptions { Timeout = TimeSpan.FromSeconds(40) };
        using var kv = new KvClient(options.WithNodes(urls));
        await Entries(kv);
        await Updates(kv);
        await Batches(kv);
        await Watches(kv);
        await Leases(kv);
        Check((await kv.CheckNodesAsync()).All(node => node.IsReady));
    }

    private static async Task Entries(KvClient kv)
    {
        var version = await kv.PutAsync("tour/entry", "a");
        Check(await kv.GetTextAsync("tour/entry") == "a");
        Check(await kv.TryPutAsync("tour/entry", "b", KvCondition.Absent) == new KvWriteResult(false, version));
        Check((await kv.TryDeleteAsync("tour/entry", KvCondition.Version(version))).IsApplied);
        Check(await kv.GetAsync("tour/entry") is null);
    }

    private static async Task Updates(KvClient kv)
    {
        var created = await kv.UpdateAsync("tour/counter", _ => [0], Day);
        for (var i = 0; i < 5; i++)
            await kv.UpdateAsync("tour/counter", entry => [(byte)(entry!.Value[0] + 1)]);
        var stored = await kv.GetAsync("tour/counter");
        Check(stored is { Value: [5] });
        Check((stored!.ExpiresAt - created!.ExpiresAt)?.Duration() < TimeSpan.FromMinutes(1));
        await kv.UpdateAsync("tour/counter", _ => [], Timeout.InfiniteTimeSpan);
        Check(await kv.GetAsync("tour/counter") is { ExpiresAt: null });
    }

    private static async Task Batches(KvClient kv)
    {
        var results = await kv.BatchAsync(
        [
            KvOperation.Put("tour/batch/1", "a", Day, KvCondition.Absent), KvOperation.Get("tour/batch/1"),
            KvOperation.Put("tour/batch/2", "b"), KvOperation.Delete("tour/batch/2"),
        ]);
        Check(results.All(result => result.Error is null));
        Check(results is [{ Entry: null, Version: not null }, { Entry.ExpiresAt: not null }, ..]);
        Check(await kv.ListAsync("tour/batch/").ToListAsync() is [{ Key: "tour/batch/1" }]);
    }

    private static async Task Watches(KvClient kv)
    {
        await kv.PutAsync("tour/watched", "a");
        await using var key = kv.WatchAsync("tour/watched").GetAsyncEnumerator();
        await using var prefix = kv.WatchPrefixAsync("tour/w").OfType<KvChange.Put>()
            .Select(put => put.Entry.AsText()).Distinct().GetAsyncEnumerator();
        await Expect("a");
        await kv.PutAsync("tour/watched", "b");
        await Expect("b");

        async Task Expect(string text)
        {
            Check(await key.MoveNextAsync() && key.Current?.AsText() == text);
            Check(await prefix.MoveNextAsync() && prefix.Current == text);
        }
    }

    private static async Task Leases(KvClient kv)
    {
        var options = new KvLeaseOptions { RenewInterval = TimeSpan.FromSeconds(0.2) };
        await using var first = await kv.AcquireLeaseAsync("tour/lease", options);
        Check(await kv.TryAcquireLeaseAsync("tour/lease") is null);
        var renewed = await kv.WatchAsync("tour/lease").Skip(1).FirstAsync();
        Check(renewed is not null && first.IsHeld);
        var waiting = kv.AcquireLeaseAsync("tour/lease");
        await first.ReleaseAsync();
        await using var second = await waiting;
        Check(second.FencingToken > first.FencingToken);
    }

    private static void Check(bool holds, [CallerArgumentExpression(nameof(holds))] string claim = "")
    {
        if (!holds)
            throw new InvalidOperationException($"expected {claim}");
    }
}
