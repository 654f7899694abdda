namespace KvTesting.Needs;

/// <summary>
/// Skips a test, or all tests of a class, on a machine that lacks what they need. With <c>KV_REQUIRE_TOOLS=1</c> they
/// fail instead, unless all that is missing is <see cref="Requirement.IsOptional">optional</see>.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class NeedsAttribute(params Need[] needs) : Attribute
{
    public IReadOnlyList<Need> Needs { get; } = needs;
}
