namespace KvCluster.Tests.Languages;

/// <summary>The ring, as programs in TypeScript and Python see it.</summary>
[Collection(nameof(SharedRing))]
public sealed class LanguageTests(SharedRing ring) : IDisposable
{
    private readonly ScriptFolder _folder = new(ring.Urls[0].Authority);

    [Fact]
    [Needs(Need.TypeScript)]
    public async Task A_generated_TypeScript_client_does_what_its_types_say()
    {
        var tour = await File.ReadAllTextAsync(Repository.PathOf("tests/KvCluster.Tests/Languages/tour.ts"));
        _folder.Write("tour.ts", tour);
        _folder.Write("example.ts", LanguagesPage.GeneratedExample);

        await _folder.GenerateClient();
        await _folder.CheckTypes("tour.ts", "example.ts");

        Assert.Equal("done\n", await _folder.Run("tour.ts"));
        Assert.Equal(LanguagesPage.GeneratedOutput, await _folder.Run("example.ts"));
    }

    [Fact]
    [Needs(Need.Python)]
    public async Task The_Python_examples_print_what_the_manual_says()
    {
        _folder.Write("example.py", LanguagesPage.Examples);

        Assert.Equal(LanguagesPage.Output, await _folder.Run("example.py"));
    }

    [Fact]
    [Needs(Need.Python)]
    public async Task The_Python_update_keeps_the_expiry()
    {
        _folder.Write("update.py", $$"""
            {{LanguagesPage.Send}}
            {{LanguagesPage.Function("update")}}
            def entry(key):
                page = send("GET", "keys", {"prefix": key, "values": 1, "encoding": "text"})
                return json.loads(page.body)["entries"][0]

            key = "python/session"
            send("PUT", "entity", {"id": key, "ttl": "1h"}, b"tea")
            before = entry(key)
            update(key, str.upper)
            after = entry(key)
            print(after["text"], after.get("expiresAt") == before["expiresAt"])
            """);

        Assert.Equal("TEA True\n", await _folder.Run("update.py"));
    }

    public void Dispose() => _folder.Dispose();
}
