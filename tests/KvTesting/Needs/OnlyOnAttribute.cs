using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>
/// Keeps a test, or all tests of a class, from running on other systems, where it does not count as skipped either.
/// On its own systems it stays in its tier, unlike one with <see cref="NeedsAttribute"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
[TraitDiscoverer("KvTesting.Needs.OnlyOnTrait", "KvTesting")]
public sealed class OnlyOnAttribute(Systems systems) : Attribute, ITraitAttribute
{
    public Systems Systems { get; } = systems;

    internal static Systems Current =>
        OperatingSystem.IsWindows() ? Systems.Windows : OperatingSystem.IsMacOS() ? Systems.MacOS : Systems.Linux;

    internal bool Allows(Systems system) => Systems.HasFlag(system);
}
