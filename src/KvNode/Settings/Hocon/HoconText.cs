using Akka.Configuration;

namespace KvNode.Settings.Hocon;

/// <summary>
/// A user's HOCON text. <c>${name}</c> refers to another key of the same text, or else to an environment variable,
/// whose value is always taken as a string.
/// </summary>
internal sealed class HoconText
{
    private readonly ConfigSource _source;
    private readonly List<Piece> _pieces;
    private readonly List<Field> _fields;

    /// <param name="comments">Whether there may be comments in it.</param>
    /// <exception cref="SettingsException">The text is not valid HOCON.</exception>
    public HoconText(ConfigSource source, bool comments = true)
    {
        _source = source;
        _pieces = new Scanner(source, comments).Scan();
        var writer = new HoconWriter(source, _pieces, (_, _) => new ValuePart(ValueKind.Reference, "${}"));
        writer.Write();
        _fields = writer.Fields;
    }

    /// <param name="variable">The value of an environment variable; null when it is not set.</param>
    /// <exception cref="SettingsException">A reference is unresolved or circular.</exception>
    public Config Parse(Func<string, string?> variable)
    {
        var references = new References(_source, _fields, variable);
        var writer = new HoconWriter(_source, _pieces, references.Resolve);
        var text = writer.Write();
        references.RefuseCircles();
        try
        {
            return Origin.Mark(ConfigurationFactory.ParseString(text), _source, writer.Fields);
        }
        catch (Exception e) when (e is FormatException or ConfigurationException)
        {
            throw new SettingsException($"{_source.Name}: {e.Message}");
        }
    }
}
