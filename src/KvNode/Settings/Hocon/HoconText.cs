namespace KvNode.Settings.Hocon;

/// <summary>
/// A user's HOCON text. <c>${name}</c> refers to another key of the same text, or else to an environment variable,
/// whose value is always taken as a string, or else to a key of a weaker layer.
/// </summary>
internal sealed class HoconText
{
    private readonly ConfigSource _source;
    private readonly IReadOnlyList<Field> _fields;

    /// <param name="comments">Whether there may be comments in it.</param>
    /// <exception cref="SettingsException">The text is not valid HOCON.</exception>
    public HoconText(ConfigSource source, bool comments = true)
    {
        _source = source;
        _fields = new HoconParser(source, new Scanner(source, comments).Scan()).Parse();
    }

    /// <summary>Merges the text over the weaker layers.</summary>
    /// <param name="defaults">
    /// The layers below <paramref name="weaker"/>. References see them; the result omits them.
    /// </param>
    /// <param name="variable">The value of an environment variable; null when it is not set.</param>
    /// <exception cref="SettingsException">A reference is unresolved or circular, or kinds are mixed.</exception>
    public ConfigValue Over(ConfigValue weaker, Lazy<ConfigValue> defaults, Func<string, string?> variable)
    {
        return new Resolver(_source, _fields, Outside).Resolve().Over(weaker);

        ConfigValue? Outside(ReferencePart reference) =>
            variable(reference.Name) is { } text ? new TextValue(text) : weaker.Over(defaults.Value).At(reference.Path);
    }
}
