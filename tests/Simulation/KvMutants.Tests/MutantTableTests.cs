namespace KvMutants.Tests;

/// <summary>The table of seeded bugs, which has to follow the code that it changes.</summary>
public sealed class MutantTableTests
{
    [Fact]
    public void What_an_edit_replaces_is_in_its_file_exactly_once() => Assert.All(
        Mutants.All.SelectMany(mutant => mutant.Edits),
        edit => Assert.NotEmpty(edit.Apply(File.ReadAllText(Repository.PathOf(edit.File)))));

    [Fact]
    public void A_mutant_is_in_one_project() => Assert.All(
        Mutants.All, mutant => Assert.All(mutant.Edits, edit => Assert.StartsWith(mutant.Project + "/", edit.File)));

    [Fact]
    public void A_mutant_has_a_limit_of_seeds_or_names_a_test_that_exists() => Assert.All(Mutants.All, mutant =>
    {
        Assert.NotEqual(mutant.Limit > 0, mutant.Test is not null);
        if (mutant.Test?.Split('.') is not [var type, var method])
            return;
        var project = Repository.PathOf(Mutant.TestProject);
        var files = Directory.GetFiles(project, $"{type}.cs", SearchOption.AllDirectories);
        Assert.Contains($" {method}(", File.ReadAllText(Assert.Single(files)));
    });

    [Fact]
    public void Names_are_unique() =>
        Assert.Equal(Mutants.All.Count, Mutants.All.Select(mutant => mutant.Name).Distinct().Count());
}
