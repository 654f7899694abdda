using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace KvNode.Settings;

/// <summary>The configuration as it is logged and printed: one line per key, secrets masked.</summary>
internal static class EffectiveConfig
{
    public static string Describe(Config config) => Lines(Values("", config.Root));

    /// <summary>Only the keys that have no default or differ from it. Values are compared before masking.</summary>
    public static string DescribeChanges(Config config, Config defaults)
    {
        var known = Values("", defaults.Root).Select(value => (value.Path, TextOf(value.Value))).ToHashSet();
        return Lines(Values("", config.Root).Where(value => !known.Contains((value.Path, TextOf(value.Value)))));
    }

    /// <summary>All leaf values with their paths, sorted by key.</summary>
    public static IEnumerable<(string Path, HoconValue Value)> Values(string path, HoconValue value) =>
        value.IsObject()
            ? value.GetObject().Items.OrderBy(item => item.Key, StringComparer.Ordinal)
                .SelectMany(item => Values(path.Length == 0 ? item.Key : $"{path}.{item.Key}", item.Value))
            : [(path, value)];

    /// <summary>A list as <c>[one, two]</c>.</summary>
    public static string TextOf(HoconValue value) => value.IsString()
        ? value.GetString() ?? "null"
        : $"[{string.Join(", ", value.GetArray().Select(element => element.IsObject() ? "{...}" : TextOf(element)))}]";

    private static string Lines(IEnumerable<(string Path, HoconValue Value)> values) => string.Join('\n', values
        .Select(value => $"{value.Path} = {Secrets.Masked(value.Path, TextOf(value.Value)).ReplaceLineEndings(" ")}"));
}
