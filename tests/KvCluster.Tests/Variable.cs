using System.Globalization;

namespace KvCluster.Tests;

/// <summary>The environment variables that turn a quick test into a long one.</summary>
internal static class Variable
{
    public static int Number(string name, int standard) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : standard;
}
