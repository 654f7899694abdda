using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>
/// Leaves a test, or all tests of a class, to the area that build/tiers.cake names for the need, or else to the gate.
/// On a machine that lacks what they need they are skipped, or with <c>KV_REQUIRE_TOOLS=1</c> they fail.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
[TraitDiscoverer("KvTesting.Needs.NeedsTrait", "KvTesting")]
public sealed class NeedsAttribute(params Need[] needs) : Attribute, ITraitAttribute
{
    public IReadOnlyList<Need> Needs { get; } = needs;
}
