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
    [Needs(Need.TypeScript)]
    public async Task The_TypeScript_examples_compile_and_print_what_the_manual_says()
    {
        _folder.Write("example.ts", LanguagesPage.Examples("ts"));

        await _folder.CheckTypes("example.ts");

        Assert.Equal(LanguagesPage.Output, await _folder.Run("example.ts"));
    }

    [Fact]
    [Needs(Need.Python)]
    public async Task The_Python_examples_print_what_the_manual_says()
    {
        _folder.Write("example.py", LanguagesPage.Examples("python"));

        Assert.Equal(LanguagesPage.Output, await _folder.Run("example.py"));
    }

    public void Dispose() => _folder.Dispose();
}
