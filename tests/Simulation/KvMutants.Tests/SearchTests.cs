using KvMutants.Running;

namespace KvMutants.Tests;

/// <summary>A bug that is found quickly, as the command finds all of them.</summary>
public sealed class SearchTests
{
    [Fact, Needs(Need.Time)]
    public async Task The_simulation_finds_what_is_put_into_the_store()
    {
        var mutant = Mutants.Named("acknowledged-before-committed");

        using var search = new Search([mutant]);
        var finding = await search.Find(mutant, firstSeed: 1);

        Assert.True(finding.Seeds is not null, finding.Said);
    }
}
