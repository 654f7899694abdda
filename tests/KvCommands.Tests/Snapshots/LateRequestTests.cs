using Microsoft.AspNetCore.Http;

namespace KvCommands.Tests.Snapshots;

/// <summary>A gateway reports a timeout, and the test carries the request out at the worst moment.</summary>
public sealed class LateRequestTests : S3Test
{
    [Fact]
    public async Task A_save_that_repeats_a_swept_part_displaces_no_snapshot()
    {
        using var store = Open();
        var good = await Save(store: store);
        var id = "";
        Once("PUT", SnapshotNames.Part(1), async http =>
        {
            id = IdOf(http);
            store.Write(id, SnapshotNames.Part(1), await BodyOf(http));
            new SnapshotPruner(store, Said.WriteLine).Sweep(new SnapshotCatalog(store).ListUnfinished());
            await TimeOut(http);
        });

        var error = await Record.ExceptionAsync(() => Save(keep: 1, store: store));
        store.Delete(id, SnapshotNames.Part(1));

        await AssertRestores(good.Id, store);
        Assert.Contains("was removed while it was being saved", error?.Message);
    }

    [Fact]
    public async Task A_snapshot_whose_deletion_is_unconfirmed_displaces_no_other()
    {
        using var store = Open();
        var good = await Save(store: store);
        var unwanted = new SnapshotCatalog(store).Get((await Save(store: store)).Id);
        Bucket.Intercept = http => http.Request.Method == "DELETE" ? TimeOut(http) : null;
        Assert.Throws<StoreFailure>(() => new SnapshotPruner(store, Said.WriteLine).Delete(unwanted));
        Bucket.Intercept = _ => null;

        KeepOne(store);
        store.Delete(unwanted.Id, SnapshotNames.Manifest);

        await AssertRestores(good.Id, store);
    }

    [Fact]
    public async Task The_late_manifest_of_a_failed_save_does_not_block_a_restore()
    {
        using var store = Open();
        var good = await Save(store: store);
        var id = "";
        byte[] manifest = [];
        Once("PUT", SnapshotNames.Manifest, async http =>
        {
            id = IdOf(http);
            manifest = await BodyOf(http);
            Once("PUT", SnapshotNames.Manifest, Deny);
            await TimeOut(http);
        });
        await Assert.ThrowsAsync<StoreFailure>(() => Save(store: store));

        store.Write(id, SnapshotNames.Manifest, manifest);

        await AssertRestores(good.Id, store);
    }

    [Fact]
    public async Task A_failed_save_keeps_a_snapshot_that_may_have_displaced_others()
    {
        using var store = Open();
        await Save(store: store);
        var id = "";
        Once("PUT", SnapshotNames.Manifest, async http =>
        {
            id = IdOf(http);
            store.Write(id, SnapshotNames.Manifest, await BodyOf(http));
            KeepOne(store);
            Once("PUT", SnapshotNames.Manifest, Deny);
            await TimeOut(http);
        });

        await Assert.ThrowsAsync<StoreFailure>(() => Save(store: store));

        await AssertRestores(id, store);
    }

    [Fact]
    public async Task One_wrong_answer_for_the_manifest_removes_no_snapshot_that_has_displaced_others()
    {
        using var store = Open();
        await Save(store: store);
        Once("GET", SnapshotNames.Manifest, http =>
        {
            KeepOne(store);
            return FakeBucket.Refuse(http, 404, "NoSuchKey");
        });

        var saved = await Save(store: store);

        Assert.Single(new SnapshotCatalog(store).List());
        await AssertRestores(saved.Id, store);
    }

    [Theory]
    [InlineData(SnapshotNames.Manifest)]
    [InlineData("00001.jsonl.gz")]
    public async Task A_late_file_of_a_pruned_snapshot_displaces_nothing(string file)
    {
        using var store = Open();
        var old = await Save(store: store);
        var content = store.Read(old.Id, file, long.MaxValue)!.Bytes;
        var good = await Save(keep: 1, store: store);

        store.Write(old.Id, file, content);
        KeepOne(store);

        await AssertRestores(good.Id, store);
    }

    [Fact]
    public async Task A_full_bucket_gets_the_mark_once_there_is_room_and_the_mark_is_not_listed()
    {
        using var store = Open();
        var catalog = new SnapshotCatalog(store);
        var id = (await Save(store: store)).Id;
        var isFull = true;
        Bucket.Intercept = http =>
        {
            isFull &= http.Request.Method != "DELETE";
            return isFull && http.Request.Method == "PUT" ? FakeBucket.Refuse(http, 507, "StorageFull") : null;
        };

        new SnapshotPruner(store, Said.WriteLine).Delete(catalog.Get(id));

        Assert.Equal(SnapshotNames.Abandoned, Assert.Single(store.Files(id)).Name);
        Assert.Empty(catalog.List());
    }

    private static Task TimeOut(HttpContext http) => FakeBucket.Refuse(http, 504, "GatewayTimeout");

    private static Task Deny(HttpContext http) => FakeBucket.Refuse(http, 403, "AccessDenied");

    private static string IdOf(HttpContext http) => http.Request.Path.Value!.Split('/')[^2];

    private static async Task<byte[]> BodyOf(HttpContext http)
    {
        var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body);
        return body.ToArray();
    }

    private void Once(string method, string file, Func<HttpContext, Task> answer) => Bucket.Intercept = http =>
    {
        if (http.Request.Method != method || !http.Request.Path.Value!.EndsWith(file))
            return null;
        Bucket.Intercept = _ => null;
        return answer(http);
    };

    private void KeepOne(S3Store store)
    {
        var snapshots = new SnapshotCatalog(store).List();
        var plan = new SnapshotRetention(Keep: 1, KeepFor: null).ForEachSeries(snapshots, Time.GetUtcNow());
        new SnapshotPruner(store, Said.WriteLine).Prune(snapshots, plan);
    }

    private async Task AssertRestores(string id, S3Store store)
    {
        Assert.Equal(3000, (await Restore(store: store)).Written);
        Assert.Equal(id, new SnapshotCatalog(store).Choose(id: null, Said.WriteLine).Id);
    }
}
