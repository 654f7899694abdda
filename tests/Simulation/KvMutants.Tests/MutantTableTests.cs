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
    public void A_mutant_with_a_test_has_no_limit_of_seeds_and_its_test_exists() => Assert.All(Mutants.All, mutant =>
    {
        if (mutant.Test?.Split('.') is not [var type, var method])
            return;
        Assert.Equal(0, mutant.Limit);
        var project = Repository.PathOf(Mutant.TestProject);
        var files = Directory.GetFiles(project, $"{type}.cs", SearchOption.AllDirectories);
        Assert.Contains($" {method}(", File.ReadAllText(Assert.Single(files)));
    });

    [Fact]
    public void A_mutant_without_a_limit_or_a_test_has_no_options_that_would_be_ignored() => Assert.All(
        Mutants.All.Where(mutant => mutant.IsUnaided),
        mutant => Assert.Equal(new Mutant(mutant.Name, mutant.Wrong, mutant.Edits), mutant));

    [Fact]
    public void The_bugs_that_the_default_mix_need_not_find_exist() =>
        Assert.Empty(UnaidedSample.Exempt.Except(Mutants.All.Select(mutant => mutant.Name)));

    [Fact]
    public void Names_are_unique() =>
        Assert.Equal(Mutants.All.Count, Mutants.All.Select(mutant => mutant.Name).Distinct().Count());
}
