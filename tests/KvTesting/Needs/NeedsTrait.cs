using Xunit.Abstractions;
using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>Lets <c>--filter Needs=Postgres</c> select tests by a need, and <c>Needs=More</c> those with any.</summary>
public sealed class NeedsTrait : ITraitDiscoverer
{
    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute) =>
        traitAttribute.GetNamedArgument<IReadOnlyList<Need>>(nameof(NeedsAttribute.Needs))
            .Select(need => $"{need}").Append("More").Select(value => KeyValuePair.Create("Needs", value));
}
