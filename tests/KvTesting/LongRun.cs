using System.Globalization;

namespace KvTesting;

/// <summary>The environment variables that turn a quick test into a long one, or give it another seed.</summary>
public static class LongRun
{
    public static int Number(string name, int standard) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : standard;
}
