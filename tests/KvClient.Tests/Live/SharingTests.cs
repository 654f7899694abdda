namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class SharingTests : IDisposable
{
    private readonly BatchCounter _batches = new();
    private readonly HttpClient _http;
    private readonly KvClient _kv;

    public SharingTests(SharedRing ring)
    {
        var options = ring.Options();
        options.AutoBatch = true;
        _http = new(_batches);
        _kv = new(options, _http);
    }

    public void Dispose()
    {
        _kv.Dispose();
        _http.Dispose();
    }

    [Fact]
    public async Task Concurrent_calls_get_their_own_values_versions_and_expiries()
    {
        string[] keys = [.. Enumerable.Range(0, 200).Select(number => $"sharing/\"é +{number} ")];

        var versions = await Task.WhenAll(keys.Select(key => _kv.PutAsync(key, key, TimeSpan.FromHours(1))));
        await Task.WhenAll(keys[100..].Select(key => _kv.DeleteAsync(key)));
        var entries = await Task.WhenAll(keys.Select(key => _kv.GetAsync(key)));

        Assert.Equal(keys.Zip(versions).Take(100), entries[..100].Select(entry => (entry!.AsText(), entry.Version)));
        Assert.All(entries[..100], entry => Assert.NotNull(entry!.ExpiresAt));
        Assert.All(entries[100..], Assert.Null);
        Assert.NotEqual(0, _batches.Count);
    }

    [Fact]
    public async Task Gets_of_more_than_a_batch_may_read_all_succeed()
    {
        byte[][] values = [.. Enumerable.Range(0, 12).Select(number => new byte[number % 4 == 0 ? 0 : 400_000])];
        foreach (var (number, value) in values.Index())
        {
            new Random(number).NextBytes(value);
            await _kv.PutAsync($"sharing-large/{number}", value);
        }

        var entries = await Task.WhenAll(values.Select((_, number) => _kv.GetAsync($"sharing-large/{number}")));

        Assert.All(values.Zip(entries), pair => Assert.True(pair.First.AsSpan().SequenceEqual(pair.Second!.Value)));
    }
}
