using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace KvNode.Settings;

/// <summary>The configuration as it is logged: one line a key, secrets masked.</summary>
internal static class EffectiveConfig
{
    public static string Describe(Config config) => string.Join('\n', Values("", config.Root)
        .Select(value => $"{value.Path} = {Secrets.Masked(value.Path, TextOf(value.Value)).ReplaceLineEndings(" ")}"));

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
}
