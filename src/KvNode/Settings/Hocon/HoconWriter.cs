namespace KvNode.Settings.Hocon;

/// <summary>
/// Rewrites a text for Akka's parser, which overlooks most errors and does not read the environment. The output quotes
/// every key and string, has balanced braces, and omits fields whose value is not set.
/// </summary>
/// <param name="resolve">Returns the replacement for a reference; null omits it.</param>
internal sealed class HoconWriter(ConfigSource source, List<Piece> pieces, Func<Field, Piece, ValuePart?> resolve)
{
    /// <summary>Limits nesting, since code that reads a configuration recurses once per level.</summary>
    private const int MostLevels = 100;

    /// <summary>The last value written for each field.</summary>
    private readonly Dictionary<string, string> _values = [];

    private int _next;
    private int _levels;

    /// <summary>The fields that have a value.</summary>
    public List<Field> Fields { get; } = [];

    private Piece Next => pieces[_next];

    /// <exception cref="SettingsException">The text is not valid HOCON.</exception>
    public string Write()
    {
        SkipLines();
        var root = new Field([], Next.Start);
        // A file may be one object.
        var text = Next.Is('{') ? WriteObject(root) : WriteFields(root);
        SkipLines();
        return Next.Kind == PieceKind.End ? text : throw source.Fault(Next.Start, $"{Next.Shown} closes nothing");
    }

    private string WriteFields(Field parent)
    {
        var fields = new List<string>();
        while (true)
        {
            SkipLines(commas: true);
            if (Next.Kind == PieceKind.End || Next.Is('}') || Next.Is(']'))
                return string.Concat(fields);
            fields.Add(WriteField(parent));
        }
    }

    private string WriteField(Field parent)
    {
        var key = KeyReader.Read(source, pieces, ref _next, out var adds);
        var field = key with { Path = [.. parent.Path, .. key.Path] };
        SkipLines();
        if (!Next.Is('{') && !Next.Is('=') && !Next.Is(':'))
            throw source.Fault(key.Start, $"'=' or '{{' is expected after the key {key.Name}, not {Next.Shown}");
        if (!Next.Is('{'))
            _next++;
        if (WriteValue(field) is not { } value)
            return "";
        if (adds)
        {
            var list = _values.GetValueOrDefault(field.Name, "");
            value = list is not ['"' or '{', ..]
                ? $"{list}[{value}]"
                : throw source.Fault(key.Start, $"{field.Name} is no list: += cannot add to it");
        }

        _values[field.Name] = value;
        Fields.Add(field);
        return $"{string.Join('.', key.Path.Select(ConfigLayers.Quote))} = {value}\n";
    }

    /// <returns>Null when the value consists only of unset optional references.</returns>
    private string? WriteValue(Field field)
    {
        var start = Next.Start;
        SkipLines();
        var onNextLine = source.Text.AsSpan(start, Next.Start - start).Contains('\n');
        if (EndsValue() || (onNextLine && Next.Kind == PieceKind.Bare))
            throw source.Fault(start, $"{field.Name} has no value");
        var parts = new List<ValuePart>();
        while (!EndsValue())
        {
            if (PartOf(field) is { } part)
                parts.Add(part);
        }

        while (parts is [.., { Kind: ValueKind.Blank }])
            parts.RemoveAt(parts.Count - 1);
        if (parts.Count == 0)
            return null;
        return ValuePart.Join(parts) ?? throw source.Fault(
            start, $"{field.Name}: only texts, only objects or only lists can stand side by side");
    }

    private bool EndsValue() =>
        Next.Kind is PieceKind.End or PieceKind.Line || Next.Is(',') || Next.Is('}') || Next.Is(']');

    private ValuePart? PartOf(Field field)
    {
        var piece = Next;
        if (piece.Is('{'))
            return new ValuePart(ValueKind.Object, WriteObject(field));
        if (piece.Is('['))
            return new ValuePart(ValueKind.List, WriteList(field));
        _next++;
        return piece.Kind switch
        {
            PieceKind.Reference => resolve(field, piece),
            PieceKind.Blank => new ValuePart(ValueKind.Blank, piece.Text),
            PieceKind.Symbol => throw source.Fault(piece.Start, $"{piece.Shown} has to stand in quotes here"),
            _ => new ValuePart(ValueKind.Text, piece.Text),
        };
    }

    private string WriteObject(Field field)
    {
        var start = Enter();
        var fields = WriteFields(field);
        Leave('}', start, "this object is not closed");
        return field.Path.Count == 0 ? fields : $"{{\n{fields}}}";
    }

    private string WriteList(Field field)
    {
        var start = Enter();
        var elements = new List<string>();
        for (SkipLines(commas: true); !Next.Is(']') && !Next.Is('}') && Next.Kind != PieceKind.End; SkipLines(true))
        {
            if (WriteValue(field) is { } element)
                elements.Add(element);
        }

        Leave(']', start, "this list is not closed");
        return $"[{string.Join(", ", elements)}]";
    }

    private int Enter()
    {
        if (++_levels > MostLevels)
            throw source.Fault(Next.Start, $"more than {MostLevels} levels");
        return pieces[_next++].Start;
    }

    private void Leave(char symbol, int start, string otherwise)
    {
        if (!Next.Is(symbol))
            throw source.Fault(start, otherwise);
        _next++;
        _levels--;
    }

    private void SkipLines(bool commas = false)
    {
        while (Next.Kind is PieceKind.Blank or PieceKind.Line || (commas && Next.Is(',')))
            _next++;
    }
}
