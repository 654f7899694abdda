namespace KvContract.Tests.Rules;

internal static class WatchRules
{
    public static async Task Cut(Scene scene)
    {
        var client = await scene.Open();
        var cut = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        client.Traffic.InterceptOnce(exchange => exchange.IsStream, exchange => exchange.Stream(async line =>
        {
            if (!line.Contains($"{scene.Prefix}torn", StringComparison.Ordinal))
                return await exchange.SendLine(line);
            await exchange.SendLine(line[..(line.Length / 2)]);
            cut.SetResult();
            await changed.Task;
            return false;
        }));
        await Begin(scene, client);

        await scene.Store.PutAsync($"{scene.Prefix}torn", "whole");
        await Eventually.Holds(() => cut.Task.IsCompleted, "the event that is to be cut off");
        await Change(scene);
        changed.SetResult();

        await Shows(scene, client, "a=changed c=new torn=whole");
        var second = client.Traffic.All.Where(exchange => exchange.IsStream).ElementAt(1);
        Assert.True(
            second.Request.Header("Last-Event-ID") is not null || second.Mentions("resume="),
            "the watch has started over, and not sent its last id");
    }

    public static async Task SilentNode(Scene scene)
    {
        var client = await scene.Open(urls: 2);
        FaultProxy? silent = null;
        client.Traffic.Intercept(exchange => PassUnless(exchange, () => exchange.Proxy == Volatile.Read(ref silent)));
        await Begin(scene, client);

        Volatile.Write(ref silent, client.Traffic.All.Last(exchange => exchange.IsStream).Proxy);
        await Change(scene);

        await Shows(scene, client, "a=changed c=new");
    }

    public static async Task Stopped(Scene scene)
    {
        var client = await scene.Open();
        var isSilent = false;
        client.Traffic.Intercept(exchange => PassUnless(exchange, () => Volatile.Read(ref isSilent)));
        await Begin(scene, client);
        Volatile.Write(ref isSilent, true);

        await client.Do(new { op = "unwatch" });

        await Eventually.Holds(
            () => client.Traffic.All.All(exchange => !exchange.IsStream || exchange.IsAbandoned),
            "the close of the stream's connection");
        Assert.DoesNotContain(client.Events, message => (string?)message["event"] == "failed");
    }

    /// <summary>The proxy writes the events itself, since no one node sends all these forms.</summary>
    public static async Task Details(Scene scene)
    {
        (string Type, string Data)[] events =
        [
            ("reset", "{}"), ("synced", """{"at":1800000000123}"""), ("synced", """{"at":1800000005000}"""),
            ("delete", """{"key":"a","expired":true}"""), ("delete", """{"key":"b"}"""), ("synced", "{}"),
        ];
        var text = string.Concat(events.Select(each => $"event: {each.Type}\ndata: {each.Data}\n\n"));
        var client = await scene.Open();
        var lines = 0;
        client.Traffic.InterceptOnce(exchange => exchange.IsStream, exchange => exchange.Stream(
            _ => lines++ == 0 ? exchange.SendLine(text) : Task.FromResult(true)));

        await client.Do(new { op = "watch", prefix = scene.Prefix });

        await Eventually.Holds(() => client.Events.Count >= 5, "five events");
        Assert.Equal(
            ["reset", "synced 1800000000123", "delete a expired", "delete b", "synced"],
            client.Events.Select(message =>
                $"{message["event"]} {message["key"]}{(long?)message["at"]}".TrimEnd()
                + ((bool?)message["expired"] == true ? " expired" : "")));
    }

    /// <summary>A silent proxy answers no request, and drops the lines of its open streams.</summary>
    private static Task PassUnless(Exchange exchange, Func<bool> isSilent) =>
        isSilent() ? exchange.Hang()
        : exchange.IsStream ? exchange.Stream(line => isSilent() ? Task.FromResult(true) : exchange.SendLine(line))
        : exchange.Pass();

    private static async Task Begin(Scene scene, Client client)
    {
        await scene.Store.PutAsync($"{scene.Prefix}a", "1");
        await scene.Store.PutAsync($"{scene.Prefix}b", "2");
        await client.Do(new { op = "watch", prefix = scene.Prefix });
        await Shows(scene, client, "a=1 b=2");
    }

    private static Task Change(Scene scene) => Task.WhenAll(
        scene.Store.PutAsync($"{scene.Prefix}a", "changed"),
        scene.Store.DeleteAsync($"{scene.Prefix}b"),
        scene.Store.PutAsync($"{scene.Prefix}c", "new"));

    private static Task<string?> Shows(Scene scene, Client client, string entries) => Eventually.Holds(
        () => Task.FromResult(SyncedCopy(client)?.Replace(scene.Prefix, "", StringComparison.Ordinal)),
        copy => copy == entries, $"the synced copy '{entries}'", Eventually.Patience, everyMs: 50);

    /// <returns>The entries at the last <c>synced</c>, or null before the first.</returns>
    private static string? SyncedCopy(Client client)
    {
        var copy = new SortedDictionary<string, string?>(StringComparer.Ordinal);
        string? synced = null;
        foreach (var message in client.Events)
        {
            switch ((string?)message["event"])
            {
                case "reset":
                    copy.Clear();
                    break;
                case "put":
                    copy[(string)message["key"]!] = (string?)message["value"];
                    break;
                case "delete":
                    copy.Remove((string)message["key"]!);
                    break;
                case "synced":
                    synced = string.Join(' ', copy.Select(entry => $"{entry.Key}={entry.Value}"));
                    break;
                default:
                    Assert.Fail($"the watch has reported {message.ToJsonString()}");
                    break;
            }
        }

        return synced;
    }
}
