using System.ComponentModel;
using CliWrap.Exceptions;

namespace KvNode.MultiNode.Namespaces;

/// <summary>A test that is skipped, with the reason, where it cannot make and filter network namespaces.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class NamespaceFactAttribute : FactAttribute
{
    private static readonly Lazy<string?> Refusal = new(() => Task.Run(Try).GetAwaiter().GetResult());

    /// <param name="variable">An environment variable that must be set, too.</param>
    public NamespaceFactAttribute(string? variable = null) =>
        Skip = variable is not null && Environment.GetEnvironmentVariable(variable) is null
            ? $"takes minutes: set {variable}=all"
            : Refusal.Value;

    private static async Task<string?> Try()
    {
        try
        {
            await using var space = await NetworkNamespace.Create();
            await space.Configure("link add switch type bridge", "link add one type veth peer name other");
            await space.Filter();
            return null;
        }
        catch (Exception refusal) when (refusal is CommandExecutionException or Win32Exception)
        {
            return $"needs root on Linux, iproute2 and nftables: {refusal.Message}";
        }
    }
}
