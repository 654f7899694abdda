using System.Text;
using Akka.Kv.Extensions;
using Microsoft.Extensions.Primitives;

namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class JsonConfigurationTests(SharedRing ring) : IDisposable
{
    private readonly string _folder = SharedRing.NewPrefix();
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly ConfigurationManager _settings = new();

    public void Dispose() => _settings.Dispose();

    [Theory]
    [InlineData("appsettings.json", "utf-8")]
    [InlineData("shop", "utf-16")]
    [InlineData("shop/", "utf-8")]
    public async Task A_document_gives_the_settings_that_a_file_would(string name, string charset)
    {
        var bytes = Encoding.GetEncoding(charset).GetBytes("\ufeff// The shop\r\n" + """
            { "Db": { "Hosts": ["ä", "b",], /* none */ "User": null }, "a/b": 1.50, "On": true, "No": [], "E": {} }
            """);
        await ring.Client.PutAsync(_folder + name, bytes);
        Add(name);

        var file = new ConfigurationBuilder().AddJsonStream(new MemoryStream(bytes)).Build();
        Assert.Equal(file.AsEnumerable(), _settings.AsEnumerable());
        Assert.Equal("ä", _settings["db:hosts:0"]);
        Assert.Empty(_errors);
    }

    [Fact]
    public async Task The_deeper_key_wins_and_every_single_key_keeps_its_text()
    {
        const string Db = """{ "B": 2, "C": 2 }""";
        await Put("shop", """{ "Db": { "A": 1, "B": 1, "C": 1 } }""");
        await Put("shop/db", Db);
        await Put("shop/Db/C", "3");
        await Put("shop/Format", "{Level} {Message}");
        Add("shop");

        Assert.Equal("123", _settings["Db:A"] + _settings["Db:B"] + _settings["Db:C"]);
        Assert.Equal((Db, "{Level} {Message}"), (_settings["Db"], _settings["Format"]));
        Assert.Equal(3, _settings.GetSection("Db").Get<Dictionary<string, int>>()!["C"]);
        await ring.Client.DeleteAsync(_folder + "shop");
        await Eventually.Holds(() => _settings["Db:A"] is null, "the deleted document's settings go");
        Assert.Empty(_errors);
    }

    [Theory]
    [InlineData("")]
    [InlineData("[1]")]
    [InlineData("""{ "A": """)]
    [InlineData("""{ "A": 1, "a": 2 }""")]
    [InlineData("""{ "A": "\ud800" }""")]
    public async Task A_broken_document_fails_the_start_unless_it_is_optional(string text)
    {
        await Put("a.json", text);
        var error = Assert.Throws<KvConfigurationException>(
            new ConfigurationBuilder().AddKv(ring.Client, _folder + "a.json").Build);
        Add("a.json", optional: true);

        Assert.Matches("a.json' .* no valid JSON", error.Message);
        Assert.Equal([error.Message], _errors);
    }

    [Fact]
    public async Task A_document_that_breaks_keeps_its_values_while_other_keys_change()
    {
        await Put("shop", """{ "A": 1 }""");
        Add("shop");

        await Put("shop", "oops");
        await Put("shop/B", "2");
        await Eventually.Holds(() => !_errors.IsEmpty && _settings["B"] == "2", "both changes arrive");
        Assert.Contains("last good values stay", Assert.Single(_errors));
        ((IConfigurationRoot)_settings).Reload();
        Assert.Equal("1", _settings["A"]);

        await Put("shop", """{ "A": 3 }""");
        await Eventually.Holds(() => _settings["A"] == "3", "the correction arrives");
    }

    [Theory]
    [InlineData("a.json", "b.json", "{}", "does not exist")]
    [InlineData("shop", "shop", "a note", "holds no JSON object")]
    [InlineData("shop", "shop", """{ "A": "ä" }""", "not UTF-8")]
    [InlineData("shop", "shop/a.json", "{}", "pass the whole key")]
    [InlineData("shop", "shop/Db", """{ "A": """, "no valid JSON")]
    public async Task What_is_not_loaded_as_it_was_meant_is_reported(string path, string name, string text, string says)
    {
        await ring.Client.PutAsync(_folder + name, Encoding.Latin1.GetBytes(text));
        Add(path);
        Assert.Contains(says, Assert.Single(_errors));
    }

    [Fact]
    public async Task An_API_key_for_the_folder_alone_still_loads_it()
    {
        var client = ring.Options();
        client.ApiKey = ring.CacheOnlyKey;
        _settings.AddKv(client, "cache", options => options.OnError = error => _errors.Enqueue(error.Message));

        await ring.Client.PutAsync("cache/JsonSetting", "1");
        await Eventually.Holds(() => _settings["JsonSetting"] == "1", "the setting arrives");
        Assert.Contains(_errors, error => error.Contains("may not read 'cache'"));
        await ring.Client.DeleteAsync("cache/JsonSetting");
    }

    [Fact]
    public async Task The_watch_outlasts_a_listener_and_an_error_handler_that_throw()
    {
        _settings.AddKv(ring.Client, _folder + "shop", options => options.OnError = error => throw error);
        using var listening = ChangeToken.OnChange(
            ((IConfiguration)_settings).GetReloadToken, () => throw new InvalidOperationException("A bug."));

        foreach (var value in new[] { "1", "2" })
        {
            await Put("shop", $$"""{ "A": {{value}} }""");
            await Eventually.Holds(() => _settings["A"] == value, "the change arrives");
        }
    }

    [Fact]
    public void A_null_argument_is_named()
    {
        Assert.Throws<ArgumentNullException>("builder", () => ((IConfigurationBuilder)null!).AddKv(ring.Client));
        Assert.Throws<ArgumentNullException>("client", () => _settings.AddKv((KvClient)null!));
        Assert.Throws<ArgumentNullException>("prefix", () => _settings.AddKv(ring.Client, null!));
        Assert.Throws<ArgumentNullException>("configure", () => _settings.AddKv(ring.Client, "a", null!));
    }

    private Task Put(string name, string value) => ring.Client.PutAsync(_folder + name, value);

    private void Add(string name, bool optional = false) => _settings.AddKv(ring.Client, _folder + name, options =>
        (options.Optional, options.OnError) = (optional, error => _errors.Enqueue(error.Message)));
}
