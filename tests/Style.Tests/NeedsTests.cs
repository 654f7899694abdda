namespace Style.Tests;

/// <summary>A mistake here would skip tests on the build machine, and nobody would notice.</summary>
public sealed class NeedsTests
{
    private static readonly Requirement Present = new("bash", () => true);
    private static readonly Requirement Root = new("root", () => false);
    private static readonly Requirement History = new("history", () => false, Present);

    [Fact]
    public void A_test_that_lacks_nothing_runs() => Assert.Null(Shortfall.Of([Present], areToolsRequired: true));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void What_is_missing_is_named_once_and_fails_a_test_only_where_tools_are_required(bool areRequired) =>
        Assert.Equal(new("Needs root; history", areRequired), Shortfall.Of([Root, History, Root], areRequired));

    [Fact]
    public void A_missing_prerequisite_prevents_the_probe()
    {
        var kernel = new Requirement("kernel", () => throw new InvalidOperationException(), Root);

        Assert.Equal(new("Needs root", IsFailure: true), Shortfall.Of([kernel], areToolsRequired: true));
    }
}
