using Xunit.Abstractions;
using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>Lets <c>--filter NotOn!=Windows</c> select the tests that can run on Windows.</summary>
public sealed class OnlyOnTrait : ITraitDiscoverer
{
    private static readonly Systems[] Each = [Systems.Linux, Systems.MacOS, Systems.Windows];

    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute)
    {
        var allowed = traitAttribute.GetNamedArgument<Systems>(nameof(OnlyOnAttribute.Systems));
        return Each.Where(system => !allowed.HasFlag(system))
            .Select(system => KeyValuePair.Create("NotOn", $"{system}"));
    }
}
