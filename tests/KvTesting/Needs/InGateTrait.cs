using Xunit.Abstractions;
using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>Lets <c>--filter Tier=Gate</c> select the tests with <see cref="InGateAttribute"/>.</summary>
public sealed class InGateTrait : ITraitDiscoverer
{
    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute) =>
        [KeyValuePair.Create("Tier", "Gate")];
}
