using System.Buffers;

namespace KvNode.Settings.Hocon;

/// <summary>Splits a HOCON text into tokens.</summary>
/// <param name="comments">Whether <c>#</c> and <c>//</c> start a comment.</param>
internal sealed class Scanner(ConfigSource source, bool comments)
{
    private const string TripleQuote = "\"\"\"";

    private const string Symbols = "{}[],=:";

    private static readonly SearchValues<char> NotInBareText = SearchValues.Create(Symbols + "$\"`^?!@*&\\#“”„");

    private readonly string _text = source.Text;
    private int _offset;

    /// <summary>Returns all tokens, the last being <see cref="PieceKind.End"/>.</summary>
    /// <exception cref="SettingsException">A text or a reference is not closed, or something needs quotes.</exception>
    public List<Piece> Scan()
    {
        var pieces = new List<Piece>();
        while (_offset < _text.Length)
        {
            if (AtComment())
                _offset = _text.IndexOf('\n', _offset) is var end and >= 0 ? end : _text.Length;
            else
                pieces.Add(Next());
        }

        pieces.Add(new Piece(PieceKind.End, _offset, ""));
        return pieces;
    }

    private Piece Next()
    {
        var start = _offset;
        var next = _text[start];
        if (next == '\n')
            return Take(PieceKind.Line, start + 1);
        if (IsBlank(next))
            return TakeBlanks();
        if (Symbols.Contains(next))
            return Take(PieceKind.Symbol, start + 1);
        if (Begins(TripleQuote))
            return TakeTripleQuoted();
        if (next == '"')
            return TakeQuoted();
        if (Begins("${"))
            return TakeReference();
        while (_offset < _text.Length && !IsBlank(_text[_offset]) && _text[_offset] != '\n'
            && !NotInBareText.Contains(_text[_offset]) && !AtComment())
            _offset++;
        return _offset > start
            ? new Piece(PieceKind.Bare, start, _text[start.._offset])
            : throw source.Fault(start, $"'{next}' must be quoted here");
    }

    private Piece Take(PieceKind kind, int end)
    {
        var start = _offset;
        _offset = end;
        return new Piece(kind, start, _text[start..end]);
    }

    /// <summary>Turns Unicode whitespace, as pasted from editors and web pages, into plain spaces.</summary>
    private Piece TakeBlanks()
    {
        var start = _offset;
        while (_offset < _text.Length && _text[_offset] != '\n' && IsBlank(_text[_offset]))
            _offset++;
        var blanks = _text[start.._offset].Select(blank => blank == '\t' ? blank : ' ');
        return new Piece(PieceKind.Blank, start, string.Concat(blanks));
    }

    private Piece TakeQuoted()
    {
        var start = _offset;
        do
        {
            _offset += _text[_offset] == '\\' ? 2 : 1;
            if (_offset >= _text.Length || _text[_offset] == '\n')
                throw source.Fault(start, "missing closing quote on this line");
        }
        while (_text[_offset] != '"');

        _offset++;
        return new Piece(PieceKind.Quoted, start, Escapes.Resolve(source, start + 1, _offset - 1));
    }

    private Piece TakeTripleQuoted()
    {
        var start = _offset;
        var end = _text.IndexOf(TripleQuote, start + TripleQuote.Length, StringComparison.Ordinal);
        if (end < 0)
            throw source.Fault(start, "missing closing triple quotes");
        // Quotes before the closing three belong to the text.
        while (end + TripleQuote.Length < _text.Length && _text[end + TripleQuote.Length] == '"')
            end++;
        _offset = end + TripleQuote.Length;
        return new Piece(PieceKind.Quoted, start, _text[(start + TripleQuote.Length)..end]);
    }

    private Piece TakeReference()
    {
        var start = _offset;
        var end = _text.AsSpan(start).IndexOfAny('}', '\n');
        if (end < 0 || _text[start + end] != '}')
            throw source.Fault(start, "missing '}' at the end of this reference");
        _offset = start + end + 1;
        var name = _text[(start + 2)..(start + end)];
        var optional = name.StartsWith('?');
        name = name.TrimStart('?').Trim();
        return name.Length > 0
            ? new Piece(PieceKind.Reference, start, name, optional)
            : throw source.Fault(start, "this reference is empty");
    }

    private bool AtComment() => comments && (_text[_offset] == '#' || Begins("//"));

    private bool Begins(string piece) => string.CompareOrdinal(_text, _offset, piece, 0, piece.Length) == 0;

    private static bool IsBlank(char c) => char.IsWhiteSpace(c) || c == '\uFEFF';
}
