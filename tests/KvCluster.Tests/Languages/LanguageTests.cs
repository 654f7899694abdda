namespace KvCluster.Tests.Languages;

/// <summary>The ring, as a generated client in TypeScript sees it.</summary>
[Collection(nameof(SharedRing))]
public sealed class LanguageTests(SharedRing ring) : IDisposable
{
    private readonly ScriptFolder _folder = new(ring.Urls[0].Authority);

    [Fact]
    [Needs(Need.TypeScript)]
    public async Task A_generated_TypeScript_client_does_what_its_types_say()
    {
        var page = new RecipePage("other-languages.md");
        var tour = await File.ReadAllTextAsync(Repository.PathOf("tests/KvCluster.Tests/Languages/tour.ts"));
        _folder.Write("tour.ts", tour);
        _folder.Write("example.ts", page.All("ts"));

        await _folder.GenerateClient();
        await _folder.CheckTypes("tour.ts", "example.ts");

        Assert.Equal("done\n", await _folder.Run("tour.ts"));
        Assert.Equal(page.All("text"), await _folder.Run("example.ts"));
    }

    public void Dispose() => _folder.Dispose();
}
