using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>
/// Puts a test, or all tests of a class, into the second tier, <c>./build.sh test --gate</c>: one that is too slow for
/// the first, or too important to be left to the area of its <see cref="NeedsAttribute"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
[TraitDiscoverer("KvTesting.Needs.InGateTrait", "KvTesting")]
public sealed class InGateAttribute : Attribute, ITraitAttribute;
