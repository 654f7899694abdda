using Xunit.Sdk;

namespace Style.Tests;

/// <summary>A mistake here would leave tests out without a word.</summary>
public sealed class OnlyOnTests
{
    [Theory]
    [InlineData(nameof(ForLinux), "NotOn=MacOS NotOn=Windows")]
    [InlineData(nameof(ForUnix), "NotOn=Windows")]
    [InlineData(nameof(ForWindows), "NotOn=Linux NotOn=MacOS")]
    public void A_test_has_a_trait_for_each_other_system_and_no_need(string sample, string expected)
    {
        var attribute = Assert.Single(
            typeof(OnlyOnTests).GetNestedType(sample)!.GetCustomAttributesData(),
            data => data.AttributeType == typeof(OnlyOnAttribute));

        var traits = new OnlyOnTrait().GetTraits(Reflector.Wrap(attribute));

        Assert.Equal(expected, string.Join(' ', traits.Select(trait => $"{trait.Key}={trait.Value}")));
    }

    [Theory]
    [InlineData(Systems.Unix, Systems.Linux, true)]
    [InlineData(Systems.Unix, Systems.MacOS, true)]
    [InlineData(Systems.Unix, Systems.Windows, false)]
    [InlineData(Systems.Linux, Systems.MacOS, false)]
    [InlineData(Systems.Windows, Systems.Windows, true)]
    public void A_test_runs_on_the_systems_that_it_names(Systems named, Systems system, bool runs) =>
        Assert.Equal(runs, new OnlyOnAttribute(named).Allows(system));

    [Fact]
    public void The_current_system_is_known_by_its_name() =>
        Assert.True(OperatingSystem.IsOSPlatform($"{OnlyOnAttribute.Current}"));

    [Fact, OnlyOn(Systems.Windows)]
    public void A_test_for_Windows_runs_nowhere_else() => Assert.True(OperatingSystem.IsWindows());

    [Fact, OnlyOn(Systems.Unix)]
    public void A_test_for_Unix_does_not_run_on_Windows() => Assert.False(OperatingSystem.IsWindows());

    [OnlyOn(Systems.Linux)]
    public sealed class ForLinux;

    [OnlyOn(Systems.Unix)]
    public sealed class ForUnix;

    [OnlyOn(Systems.Windows)]
    public sealed class ForWindows;
}
