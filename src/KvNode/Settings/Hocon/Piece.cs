namespace KvNode.Settings.Hocon;

/// <summary>A token of a HOCON text. Comments produce no tokens.</summary>
/// <param name="Start">The offset in the text.</param>
/// <param name="Text">The content: a string without its quotes, or the name in a reference.</param>
/// <param name="Optional">True for <c>${?name}</c>.</param>
internal readonly record struct Piece(PieceKind Kind, int Start, string Text, bool Optional = false)
{
    /// <summary>The token as an error message names it.</summary>
    public string Shown => Kind switch
    {
        PieceKind.End => "the end of the input",
        PieceKind.Line => "the end of the line",
        _ => $"'{Text}'",
    };

    public bool Is(char symbol) => Kind == PieceKind.Symbol && Text[0] == symbol;
}

internal enum PieceKind
{
    End,
    Line,
    Blank,

    /// <summary>A text without quotes.</summary>
    Bare,
    Quoted,

    /// <summary><c>${name}</c> or <c>${?name}</c>.</summary>
    Reference,

    /// <summary>One of <c>{ } [ ] , = :</c>.</summary>
    Symbol,
}
