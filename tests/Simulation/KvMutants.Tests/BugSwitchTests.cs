using KvMutants.Building;

namespace KvMutants.Tests;

public sealed class BugSwitchTests
{
    private const string Source =
        "class C { const int N = 1; int P => 2; void V() => Log(3); async Task A() => await Run(4); "
        + "int M() { return 5; } }";

    private const string Chosen = "if (global::SeededBug.Name == \"bug\")";

    [Theory]
    [InlineData("2", $"int P {{ get {{ {Chosen} {{ return 9; }} else {{ return 2; }} }} }} void")]
    [InlineData("3", $"V() {{ {Chosen} {{ Log(9); }} else {{ Log(3); }} }} async")]
    [InlineData("4", $"A() {{ {Chosen} {{ await Run(9); }} else {{ await Run(4); }} }} int")]
    [InlineData("5", $"M() {{ {Chosen} {{ return 9; }} else {{ return 5; }} }} }}")]
    public void A_member_keeps_its_own_body_beside_that_of_a_bug(string text, string expected)
    {
        var mutant = Changing(text);

        var bugs = new BugSwitch([mutant], _ => Source);

        Assert.True(bugs.Has(mutant));
        Assert.Contains(expected, bugs.Sources["C.cs"]);
    }

    [Fact]
    public void A_bug_outside_all_bodies_needs_a_build_of_its_own()
    {
        var mutant = Changing("1");

        var bugs = new BugSwitch([mutant], _ => Source);

        Assert.False(bugs.Has(mutant));
        Assert.Empty(bugs.Sources);
    }

    private static Mutant Changing(string text) => new("bug", "A number is wrong", new Edit("C.cs", text, "9"));
}
