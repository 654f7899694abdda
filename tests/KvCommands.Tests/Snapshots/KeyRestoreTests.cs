using System.Collections.Concurrent;
using System.Formats.Tar;
using System.IO.Compression;

namespace KvCommands.Tests.Snapshots;

public sealed class KeyRestoreTests : S3Test
{
    [Fact]
    public async Task Only_the_named_keys_are_written_and_the_ring_is_not_listed()
    {
        Source.Values["k1"] = "saved";
        await Save();
        Target.Values["k1000"] = "newer";

        await Restore(Keys("k2999", "k1", "k1"));

        Assert.Equal(["k1", "k2999"], Target.Puts.Select(put => put.Key));
        Assert.Equal("saved", Target.Values["k1"]);
        Assert.All(Target.PageQueries, query => Assert.EndsWith("&limit=1", query));
    }

    [Fact]
    public async Task A_named_key_with_a_value_is_replaced_only_on_request()
    {
        await Save();
        Target.Values["k0002"] = "newer";
        var settings = Keys("k0001", "k0002");

        Assert.Contains("already has the key 'k0002'", await Refusal(settings));
        Assert.Empty(Target.Puts);
        Assert.Equal(1, (await Restore(settings with { Existing = ExistingKeys.Keep })).Written);
        Assert.Equal("newer", Target.Values["k0002"]);
        await Restore(settings with { Existing = ExistingKeys.Overwrite });
        Assert.Equal(Source.Values["k0002"], Target.Values["k0002"]);
    }

    [Fact]
    public async Task Only_the_parts_that_can_hold_the_keys_are_downloaded()
    {
        using var store = Open();
        var parts = (await Save(store: store)).Manifest.Parts;
        var files = new ConcurrentQueue<string>();
        Bucket.Intercept = http =>
        {
            files.Enqueue(Path.GetFileName(http.Request.Path.Value!));
            return null;
        };

        var tally = await Restore(Keys(parts[0].LastKey, parts[2].FirstKey), store: store);

        Assert.Equal(2, tally.Written);
        Assert.Equal([parts[0].Name, parts[2].Name], files.Where(file => file.EndsWith(".gz")).Distinct().Order());
    }

    [Fact]
    public async Task A_lost_part_stops_only_a_restore_that_needs_it()
    {
        var saved = await Save();
        File.Delete(Store.PathOf(saved.Id, saved.Manifest.Parts[^1].Name));

        await Assert.ThrowsAsync<InvalidDataException>(() => Restore(Keys("k0000", "k2999")));
        Assert.Empty(Target.Puts);
        Assert.Equal(1, (await Restore(Keys("k0000"))).Written);
    }

    [Fact]
    public async Task All_keys_that_the_snapshot_lacks_are_named_and_nothing_is_written()
    {
        await Save(prefix: "k");
        Target.Values["k1"] = "created later";

        var refusal = await Refusal(Keys("k0001", "z", "k1", "a"));

        Assert.Contains("does not have the keys 'a', 'k1', 'z'. It holds only keys under 'k'.", refusal);
        Assert.Empty(Target.Puts);
    }

    [Fact]
    public async Task An_expired_key_is_named_and_skipped()
    {
        Source.Expiries["k0001"] = Samples.Now.ToUnixTimeMilliseconds();
        await Save();

        await Restore(Keys("k0001", "k0002"));

        Assert.Contains("Skipping 'k0001', which expired at 2030-01-31", Said.ToString());
        Assert.Equal(["k0002"], Target.Values.Keys);
    }

    [Fact]
    public async Task Without_kept_progress_a_resumed_restore_brings_no_deleted_key_back()
    {
        await Save();
        Target.Values["k0001"] = Source.Values["k0001"];

        var refusal = await Assert.ThrowsAsync<CommandFailure>(() => Restore(new(Resume: true), keepsProgress: false));

        Assert.Contains("Found no interrupted restore", refusal.Message);
        Assert.Empty(Target.Puts);
    }

    [Fact]
    public async Task It_is_resumed_only_with_the_same_keys()
    {
        await Save();
        Target.Fault = (key, _) => key == "k1400" ? 413 : null;
        await Assert.ThrowsAsync<InvalidDataException>(() => Restore(Keys(Source.Values.Keys.Take(1500))));
        Target.Fault = (_, _) => null;

        Assert.Contains("other keys", await Refusal(new(Resume: true)));
        Assert.Contains("other keys", await Refusal(Keys(Source.Values.Keys.Take(1501)) with { Resume = true }));
        var tally = await Restore(Keys(Source.Values.Keys.Take(1500).Reverse()) with { Resume = true });
        Assert.Equal((1024, 1500), (tally.Earlier, Target.Values.Count));
    }

    [Fact]
    public async Task A_key_is_restored_from_the_snapshot_of_every_release()
    {
        Target.Date = Samples.Now;
        var released = Repository.PathOf("tests/Released");
        foreach (var archive in Directory.GetFiles(released, "snapshot.tar.gz", SearchOption.AllDirectories))
        {
            await using var tar = new GZipStream(File.OpenRead(archive), CompressionMode.Decompress);
            await TarFile.ExtractToDirectoryAsync(tar, Directory.CreateDirectory(Store.Name).FullName, false);
        }

        using var store = new FolderStore(Path.Combine(Store.Name, "snapshot"));
        Assert.NotEmpty(store.Folders());
        foreach (var id in store.Folders())
        {
            var catalog = new SnapshotCatalog(store);
            var item = catalog.ReaderOf(catalog.Choose(id, Said.WriteLine)).Read("").ElementAt(100);
            Target.Values.Clear();

            await Restore(Keys(item.Key), id, store);

            Assert.Equal(item.Key, Assert.Single(Target.Values).Key);
            Assert.Equal(Encoding.UTF8.GetString(item.Value), Target.Values[item.Key]);
        }
    }

    [Theory]
    [InlineData("a e", "b", "d", false)]
    [InlineData("a c e", "b", "d", true)]
    [InlineData("b", "b1", "b2", false)]
    [InlineData("\uFF21", "z", "\U0001F600", true)]
    [InlineData("\U0001F600", "z", "\uFF21", false)]
    [InlineData("\U0001F600 \uFF21", "z", "\uFF22", true)]
    public void Parts_are_chosen_in_the_order_of_utf8(string keys, string first, string last, bool needed) =>
        Assert.Equal(needed, new KeySet(keys.Split(' ')).Overlaps(new("", first, last, 2, 1, "")));

    [Fact]
    public void Each_option_gives_one_key_as_it_is()
    {
        Assert.Equal(["-c", "a,b", "d%20\n"], KeysIn("--key a,b place --key=-c --key d%20\n")!.Sorted);
        Assert.Null(KeysIn("place"));
    }

    [Theory]
    [InlineData("place --key ", "is empty")]
    [InlineData("place --key a --key", "has no value")]
    [InlineData("place --key a --prefix a", "not both")]
    public void Keys_that_may_not_be_meant_are_refused(string line, string advice) =>
        Assert.Contains(advice, Assert.Throws<CommandFailure>(() => KeysIn(line)).Message);

    private static KeySet? KeysIn(string line) => RestoreCommand.KeysIn(RestoreCommand.Create().Parse(line.Split(' ')));

    private static RestoreSettings Keys(params IEnumerable<string> keys) => new() { Keys = new(keys) };

    private async Task<string> Refusal(RestoreSettings settings) =>
        (await Assert.ThrowsAsync<CommandFailure>(() => Restore(settings))).Message;
}
