namespace KvExtensions.Tests;

/// <summary><see cref="LostSettingsTests"/> has the rule's other cases.</summary>
public sealed class EmptiedRingTests
{
    [Fact]
    public async Task Settings_outlast_an_emptied_ring_and_follow_it_again_key_by_key()
    {
        using var ring = await Cluster.Start(1);
        var options = new KvClientOptions { Timeout = Eventually.Patience }.WithNodes(ring[0].Url.AbsoluteUri);
        using var before = new KvClient(options);
        await before.PutAsync("shop", """{ "A": 1 }""");
        await before.PutAsync("shop/B", "2");
        await before.PutAsync("shop/C", "3");
        var errors = new ConcurrentQueue<string>();
        using var settings = new ConfigurationManager();
        settings.AddKv(options, "shop", source => source.OnError = error => errors.Enqueue(error.Message));

        await ring[0].Kill();
        Directory.Delete(ring[0].DataFolder, recursive: true);
        await ring.Restart(ring[0]);
        await Eventually.Holds(() => errors.Count == 2, "the loss of the document and of the keys is reported");
        Assert.All(errors, error => Assert.Contains("lost the settings under 'shop'", error));
        Assert.Equal("123", Values());

        using var after = new KvClient(options);
        await after.PutAsync("shop/B", "4");
        await Eventually.Holds(() => settings["B"] == "4", "the first restored key arrives");
        Assert.Equal("143", Values());
        await after.PutAsync("shop", """{ "A": 5 }""");
        await Eventually.Holds(() => Values() == "543", "the restored document arrives");
        await after.DeleteAsync("shop");
        await after.DeleteAsync("shop/B");
        await Eventually.Holds(() => Values() == "3", "the deletions apply");
        ((IConfigurationRoot)settings).Reload();
        Assert.Equal("", Values());

        string Values() => settings["A"] + settings["B"] + settings["C"];
    }
}
