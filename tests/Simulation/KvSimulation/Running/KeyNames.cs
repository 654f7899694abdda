namespace KvSimulation.Running;

/// <summary>The judges know keys as text. A hidden key is none, so its name ends with its bytes.</summary>
internal static class KeyNames
{
    public static string Of(Key key) => key.IsHidden ? $"{key}#{Convert.ToHexStringLower(key.Utf8.Span)}" : $"{key}";

    public static Key Parse(string name) => name.StartsWith('(')
        ? Key.FromUtf8(Convert.FromHexString(name[(name.LastIndexOf('#') + 1)..]))
        : Key.Of(name);
}
