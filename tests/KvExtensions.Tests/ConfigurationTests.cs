using System.Net;
using System.Net.Http.Headers;
using Akka.Kv.Extensions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;

namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class ConfigurationTests(SharedRing ring) : IDisposable
{
    private readonly string _prefix = SharedRing.NewPrefix();
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly ConfigurationManager _settings = new();
    private readonly Application _app = new(ring.Configure, _ => { });

    public void Dispose()
    {
        _settings.Dispose();
        _app.Dispose();
    }

    [Fact]
    public async Task The_keys_of_a_folder_are_settings_at_once_and_override_earlier_sources()
    {
        await Put("shop/Db/Hosts/0", "\ufeffalpha");
        await Put("shop/Db:Port", "5432");
        await Put("shop/Db/", "");
        await Put("shopping/Title", "another application's");
        _settings.AddInMemoryCollection([new("Db:Port", "1")]).AddKv(ring.Options(), _prefix + "shop");

        Assert.Equal("alpha", _settings["db:hosts:0"]);
        Assert.Equal("5432", _settings["Db:Port"]);
        Assert.Equal(["Db"], _settings.GetChildren().Select(section => section.Key));
        Assert.Equal(["Hosts", "Port"], _settings.GetSection("Db").GetChildren().Select(section => section.Key));

        await ring.Client.DeleteAsync(_prefix + "shop/Db:Port");
        await Eventually.Holds(() => _settings["Db:Port"] == "1", "the deleted setting falls back");
    }

    [Fact]
    public async Task An_options_monitor_gets_the_correction_of_a_value_that_it_could_not_bind()
    {
        await Put("Limit", "1");
        Add();
        using var services = new ServiceCollection().Configure<Shop>(_settings).BuildServiceProvider();
        var monitor = services.GetRequiredService<IOptionsMonitor<Shop>>();
        var seen = new ConcurrentQueue<int>([monitor.CurrentValue.Limit]);
        using var listening = monitor.OnChange(shop => seen.Enqueue(shop.Limit));

        await Put("Limit", "many");
        await Eventually.Holds(
            () => _errors.Any(error => error.Contains("A listener failed")), "the failure is reported");
        await Put("Limit", "2");
        await Eventually.Holds(() => seen.Contains(2), "the correction arrives");
        Assert.Equal([1, 2], seen);
    }

    [Fact]
    public async Task Unusable_keys_are_reported_once_and_change_nothing()
    {
        await Put("Title", "upper");
        Add();
        var reloads = 0;
        using var listening = ChangeToken.OnChange(
            ((IConfiguration)_settings).GetReloadToken, () => Interlocked.Increment(ref reloads));

        await Put("Title", "upper");
        await Put("title", "lower");
        await Put("", "nameless");
        await ring.Client.PutAsync(_prefix + "Binary", new byte[] { 0xff });
        await Eventually.Holds(() => _errors.Count == 3, "three keys are reported");
        Assert.Equal([new("Title", "upper")], _settings.AsEnumerable());

        await ring.Client.DeleteAsync(_prefix + "Title");
        await Eventually.Holds(() => _settings["Title"] == "lower" && reloads > 0, "the other spelling takes over");
        Assert.Equal(1, reloads);
        Assert.Collection(
            _errors.Order(StringComparer.Ordinal), error => Assert.Contains("no name", error),
            error => Assert.Contains("not UTF-8", error), error => Assert.Contains("the same setting", error));
    }

    [Fact]
    public async Task A_copy_that_breaks_off_is_never_published()
    {
        await Put("A", "1");
        await Put("B", "2");
        string[] streams =
        [
            "event: reset\ndata: {}\n\n" + Event("A", "MQ==") + Event("B", "Mg==") + "event: synced\ndata: {}\n\n",
            "event: reset\ndata: {}\n\n" + Event("A", "OQ=="),
        ];
        var scripted = new ConcurrentQueue<string>(streams);
        var first = new TaskCompletionSource();
        _app.Wire.Always = async (request, send) =>
        {
            if (request.RequestUri!.AbsolutePath != "/v0/watch" || !scripted.TryDequeue(out var events))
                return await send();
            await (events == streams[0] ? Task.CompletedTask : first.Task);
            return new() { Content = new StringContent(events, new MediaTypeHeaderValue("text/event-stream")) };
        };
        Add();
        var seen = new ConcurrentQueue<string>();
        using var listening = ChangeToken.OnChange(
            ((IConfiguration)_settings).GetReloadToken,
            () => seen.Enqueue(_settings["A"] + _settings["B"] + _settings["C"]));

        await Put("C", "3");
        first.SetResult();
        await Eventually.Holds(() => !seen.IsEmpty, "the whole copy arrives");
        Assert.Equal(["123"], seen);

        string Event(string name, string value) => "event: put\ndata: "
            + $$"""{"key":"{{_prefix}}{{name}}","version":"0000000000000001","value":"{{value}}"}""" + "\n\n";
    }

    [Fact]
    public void A_required_source_that_cannot_be_loaded_stops_the_start()
    {
        var refused = ring.Options();
        refused.ApiKey = ring.CacheOnlyKey;
        var error = Assert.Throws<KvConfigurationException>(new ConfigurationBuilder().AddKv(refused).Build);
        Assert.Contains("'config/'", error.Message);
        Assert.IsType<KvRefusedException>(error.InnerException);

        var nobody = new KvClientOptions { Timeout = TimeSpan.FromMilliseconds(50) }
            .WithNodes($"http://127.0.0.1:{FreePorts.Next()}");
        error = Assert.Throws<KvConfigurationException>(new ConfigurationBuilder().AddKv(nobody).Build);
        Assert.IsType<KvUnavailableException>(error.InnerException);
    }

    [Fact]
    public async Task An_optional_source_starts_empty_reports_once_and_catches_up()
    {
        await Put("A", "1");
        var refusals = 0;
        _app.Wire.Always = (_, _) =>
        {
            Interlocked.Increment(ref refusals);
            return Interceptor.Refuse();
        };
        Add(optional: true);
        await Eventually.Holds(() => refusals >= 3, "it tries again");
        Assert.Null(_settings["A"]);

        _app.Wire.Always = null;
        await Eventually.Holds(() => _settings["A"] == "1", "the setting arrives");
        Assert.Contains("could not be loaded", Assert.Single(_errors));
    }

    [Fact]
    public async Task An_explicit_reload_sees_every_earlier_write()
    {
        Add();
        await Put("A", "1");
        ((IConfigurationRoot)_settings).Reload();
        Assert.Equal("1", _settings["A"]);

        await Put("A", "2");
        await Eventually.Holds(() => _settings["A"] == "2", "it is still watched");
        Assert.Empty(_errors);
    }

    [Fact]
    public async Task Disposing_ends_the_watch_quietly_and_leaves_the_callers_client_open()
    {
        HttpResponseMessage? stream = null;
        _app.Wire.Always = async (_, send) => stream = await send();
        Add();
        _app.Wire.Always = null;
        _settings.Dispose();

        await Eventually.Holds(
            () => Record.Exception(() => stream!.Version = HttpVersion.Version11) is ObjectDisposedException,
            "the stream is closed");
        Assert.Null(await _app.Get<KvClient>().GetAsync(_prefix + "A"));
        Assert.Empty(_errors);
    }

    [Fact]
    public async Task The_settings_stay_if_their_client_is_disposed_of_and_that_is_reported()
    {
        await Put("A", "1");
        Add();
        _app.Get<KvClient>().Dispose();
        await Eventually.Holds(() => !_errors.IsEmpty, "it is reported");
        Assert.Contains("no longer watched. The KvClient was disposed of", Assert.Single(_errors));
        Assert.Equal("1", _settings["A"]);
    }

    private Task Put(string name, string value) => ring.Client.PutAsync(_prefix + name, value);

    private void Add(bool optional = false) => _settings.AddKv(_app.Get<KvClient>(), _prefix, options =>
    {
        (options.Optional, options.RetryInterval) = (optional, TimeSpan.FromMilliseconds(10));
        options.OnError = error => _errors.Enqueue(error.Message);
    });

    private sealed class Shop
    {
        public int Limit { get; set; }
    }
}
