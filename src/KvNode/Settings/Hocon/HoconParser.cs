namespace KvNode.Settings.Hocon;

/// <summary>Reads the fields of a text. Akka's parser is not used: it overlooks errors, and merges wrongly.</summary>
internal sealed class HoconParser(ConfigSource source, List<Piece> pieces)
{
    /// <summary>Limits nesting, since code that reads a configuration recurses once per level.</summary>
    public const int MaxLevels = 100;

    private int _next;
    private int _levels;

    private Piece Next => pieces[_next];

    /// <exception cref="SettingsException">The text is not valid HOCON.</exception>
    public IReadOnlyList<Field> Parse()
    {
        SkipLines();
        // A file may be one object.
        var fields = Next.Is('{') ? ReadObject([]).Fields : ReadFields([]);
        SkipLines();
        return Next.Kind == PieceKind.End ? fields : throw source.Fault(Next.Start, $"unmatched {Next.Shown}");
    }

    /// <param name="parent">The path of the enclosing object, for error messages.</param>
    private List<Field> ReadFields(IReadOnlyList<string> parent)
    {
        var fields = new List<Field>();
        for (SkipLines(commas: true); !EndsContainer(); SkipLines(commas: true))
            fields.Add(ReadField(parent));
        return fields;
    }

    private Field ReadField(IReadOnlyList<string> parent)
    {
        var key = KeyReader.Read(source, pieces, ref _next);
        if (parent.Count + key.Path.Count > MaxLevels)
            throw source.Fault(key.Start, $"more than {MaxLevels} levels of nesting");
        SkipLines();
        if (!Next.Is('{') && !Next.Is('=') && !Next.Is(':'))
            throw source.Fault(key.Start, $"expected '=' or '{{' after the key {key.Name}, not {Next.Shown}");
        if (!Next.Is('{'))
            _next++;
        return key with { Value = ReadValue(key with { Path = [.. parent, .. key.Path] }) };
    }

    private List<ValuePart> ReadValue(Field field)
    {
        var start = Next.Start;
        SkipLines();
        var onNextLine = source.Text.AsSpan(start, Next.Start - start).Contains('\n');
        if (EndsValue() || (onNextLine && Next.Kind == PieceKind.Bare))
            throw source.Fault(start, $"{field.Name} has no value");
        var parts = new List<ValuePart>();
        while (!EndsValue())
            parts.Add(ReadPart(field));
        var kinds = parts.Where(part => part is not (BlankPart or ReferencePart)).DistinctBy(part => part.GetType());
        return kinds.Count() <= 1 ? parts : throw source.Fault(start, Resolver.Mixed(field));
    }

    private bool EndsValue() => EndsContainer() || Next.Kind == PieceKind.Line || Next.Is(',');

    private bool EndsContainer() => Next.Kind == PieceKind.End || Next.Is('}') || Next.Is(']');

    private ValuePart ReadPart(Field field)
    {
        var piece = Next;
        if (piece.Is('{'))
            return ReadObject(field.Path);
        if (piece.Is('['))
            return ReadList(field);
        _next++;
        return piece.Kind switch
        {
            PieceKind.Reference =>
                new ReferencePart(piece.Text, KeyReader.PathOf(piece.Text), piece.Optional, piece.Start),
            PieceKind.Blank => new BlankPart(piece.Text),
            PieceKind.Symbol => throw source.Fault(piece.Start, $"{piece.Shown} must be quoted here"),
            _ => new TextPart(piece.Text),
        };
    }

    private ObjectPart ReadObject(IReadOnlyList<string> path)
    {
        var start = Enter();
        var fields = ReadFields(path);
        Leave('}', start, "this object is not closed");
        return new ObjectPart(fields);
    }

    private ListPart ReadList(Field field)
    {
        var start = Enter();
        var elements = new List<IReadOnlyList<ValuePart>>();
        for (SkipLines(commas: true); !EndsContainer(); SkipLines(commas: true))
            elements.Add(ReadValue(field));
        Leave(']', start, "this list is not closed");
        return new ListPart(elements);
    }

    private int Enter()
    {
        if (++_levels > MaxLevels)
            throw source.Fault(Next.Start, $"more than {MaxLevels} levels of nesting");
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
