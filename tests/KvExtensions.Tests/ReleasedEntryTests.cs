using System.Text;
using KvTesting.Releases;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

/// <summary>The cache's entries were set at the time at which an application's clock starts here.</summary>
[Collection(nameof(SharedRing))]
public sealed class ReleasedEntryTests(SharedRing ring) : IDisposable
{
    private readonly Application _app = new(ring.Configure, services =>
        services.AddKvDistributedCache().AddDataProtection().SetApplicationName("shop").PersistKeysToKv());

    public void Dispose() => _app.Dispose();

    [Fact]
    public async Task Cache_entries_are_found_under_their_keys_and_a_placeholder_is_a_miss()
    {
        await ReleasedEntries.Store(ring.Client, "cache/");

        Assert.Equal("plain", await _app.Cache.GetStringAsync("plain"));
        Assert.Equal("marked", await _app.Cache.GetStringAsync("#marked"));
        Assert.Equal("long", await _app.Cache.GetStringAsync(new string('k', 2000)));
        Assert.Null(await _app.Cache.GetAsync("placeholder"));
    }

    [Fact]
    public async Task Cache_entries_keep_their_expirations()
    {
        await ReleasedEntries.Store(ring.Client, "cache/");

        _app.Time.Advance(TimeSpan.FromMinutes(59));
        Assert.Equal("absolute", await _app.Cache.GetStringAsync("absolute"));
        _app.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(await _app.Cache.GetAsync("absolute"));

        await _app.Cache.RefreshAsync("sliding");
        var renewed = await ring.Client.GetAsync("cache/sliding");
        Assert.InRange((renewed!.ExpiresAt!.Value - DateTimeOffset.UtcNow).TotalMinutes, 100, 111);
        Assert.Equal("sliding", await _app.Cache.GetStringAsync("sliding"));
    }

    /// <summary>A key that has expired still unprotects.</summary>
    [Fact]
    public async Task Data_Protection_keeps_its_key_and_its_revocation()
    {
        await ReleasedEntries.Store(ring.Client, "data-protection/");

        var cookie = Encoding.ASCII.GetString(ReleasedEntries.All["protected/cookie"]);
        Assert.Equal("a basket", _app.Get<IDataProtectionProvider>().CreateProtector("cookie").Unprotect(cookie));
        Assert.Single(_app.Get<IKeyManager>().GetAllKeys(), key => key.IsRevoked);
    }
}
