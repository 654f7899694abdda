using Microsoft.AspNetCore.Http;

namespace KvCommands.Tests.Snapshots;

[InGate]
public sealed class S3OutageTests : S3Test
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData("throttling")]
    [InlineData("too many requests")]
    [InlineData("a proxy's page")]
    [InlineData("a reset")]
    [InlineData("half an answer")]
    public async Task A_save_and_a_restore_each_outlast_a_minute_of(string fault)
    {
        using var store = Open();

        FailForAMinute(fault, fault == "half an answer" ? "GET" : "PUT");
        await Save(store: store);
        FailForAMinute(fault, "GET");
        await Restore(store: store);

        Assert.Equal(Source.Values, Target.Values);
        Assert.InRange(Waited, 2 * Minute, 2.5 * Minute);
        Assert.Contains("Trying again for up to 120 s.", Said.ToString());
    }

    [Fact]
    public async Task An_endless_outage_fails_a_save_after_two_minutes_and_names_the_cause()
    {
        using var store = Open();
        Bucket.Intercept = http => http.Request.Method == "PUT" ? Fail(http, "throttling") : null;

        var error = await Assert.ThrowsAsync<StoreFailure>(() => Save(store: store));

        Assert.Matches(@"^Cannot write s3://bucket/kv/.*\(503 SlowDown\)\. Gave up after 12\d s", error.Message);
        Assert.InRange(Waited, 2 * Minute, 2.1 * Minute);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_listing_that_stalls_is_repeated(bool hasBegun)
    {
        using var store = Open(timeoutMs: 500);
        var requests = 0;
        Bucket.Intercept = http => Interlocked.Increment(ref requests) == 1 ? Stall(http, hasBegun) : null;

        Assert.Empty(store.Folders());
        Assert.Contains("no progress in 0.5 s", Said.ToString());
    }

    [Theory]
    [InlineData(500, "InternalError")]
    [InlineData(403, "InvalidObjectState")]
    public async Task A_manifest_that_the_store_does_not_give_harms_no_other_snapshot(int status, string code)
    {
        using var store = Open();
        var bad = (await Save(store: store)).Id;
        await Save(store: store);
        Bucket.Intercept = http =>
            http.Request.Path.Value!.Contains(bad) ? FakeBucket.Refuse(http, status, code) : null;

        await Save(keep: 1, store: store);

        Assert.Matches($"Keeping {bad}, which is unreadable: .*{code}", Said.ToString());
        Assert.Equal(
            [SnapshotStatus.Unreadable, SnapshotStatus.Complete],
            new SnapshotCatalog(store).List().Select(snapshot => snapshot.Status));
        Assert.Equal(3000, (await Restore(store: store)).Written);
    }

    [Fact]
    public async Task An_outage_of_the_whole_store_is_not_blamed_on_a_snapshot()
    {
        using var store = Open();
        await Save(store: store);
        var requests = 0;
        Bucket.Intercept = http => Interlocked.Increment(ref requests) > 1 ? Fail(http, "throttling") : null;

        Assert.Equal(StoreTrouble.Outage, Assert.Throws<StoreFailure>(new SnapshotCatalog(store).List).Trouble);
    }

    private static async Task Stall(HttpContext http, bool hasBegun)
    {
        var left = new TaskCompletionSource();
        await using var registration = http.RequestAborted.Register(left.SetResult);
        if (hasBegun)
            await FakeBucket.Answer(http, 200, "<ListBucketResult>");
        await left.Task;
    }

    private static Task Fail(HttpContext http, string fault)
    {
        switch (fault)
        {
            case "throttling":
                return FakeBucket.Refuse(http, 503, "SlowDown");
            case "too many requests":
                return FakeBucket.Refuse(http, 429, "TooManyRequests");
            case "a proxy's page":
                return FakeBucket.Answer(http, 502, "<html><hr>Bad Gateway", "text/html");
            case "half an answer":
                http.Response.ContentLength = 100;
                return FakeBucket.Answer(http, 200, "half");
            default:
                http.Abort();
                return Task.CompletedTask;
        }
    }

    /// <summary>Begins at the second part.</summary>
    private void FailForAMinute(string fault, string method)
    {
        var end = Waited + Minute;
        Bucket.Intercept = http =>
            Waited < end && http.Request.Method == method && http.Request.Path.Value!.EndsWith(SnapshotNames.Part(2))
                ? Fail(http, fault)
                : null;
    }
}
