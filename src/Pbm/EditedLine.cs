namespace Pbm;

/// <summary>A line that is being typed.</summary>
/// <param name="Cursor">The number of characters before the cursor.</param>
internal sealed record EditedLine(string Text, int Cursor)
{
    public static readonly EditedLine Empty = new("", 0);

    private string Before => Text[..Cursor];

    private string After => Text[Cursor..];

    /// <summary>With the cursor at its end.</summary>
    public static EditedLine Of(string text) => new(text, text.Length);

    /// <summary>Windows reports AltGr as Ctrl and Alt, along with the character that the key types.</summary>
    public static bool HasControl(ConsoleKeyInfo key) => key.Modifiers.HasFlag(ConsoleModifiers.Control)
        && !(key.Modifiers.HasFlag(ConsoleModifiers.Alt) && !char.IsControl(key.KeyChar));

    public EditedLine Insert(string text) => new(Before + text + After, Cursor + text.Length);

    /// <summary>Applies a key press, with the usual shell bindings. Unbound control keys do nothing.</summary>
    public EditedLine Press(ConsoleKeyInfo key) => (key.Key, HasControl(key)) switch
    {
        (ConsoleKey.Backspace, _) or (ConsoleKey.H, true) => Keep(Math.Max(Cursor - 1, 0), After),
        (ConsoleKey.Delete, _) => this with { Text = Before + (After.Length > 0 ? After[1..] : "") },
        (ConsoleKey.LeftArrow, _) or (ConsoleKey.B, true) => this with { Cursor = Math.Max(Cursor - 1, 0) },
        (ConsoleKey.RightArrow, _) or (ConsoleKey.F, true) => this with { Cursor = Math.Min(Cursor + 1, Text.Length) },
        (ConsoleKey.Home, _) or (ConsoleKey.A, true) => this with { Cursor = 0 },
        (ConsoleKey.End, _) or (ConsoleKey.E, true) => this with { Cursor = Text.Length },
        (ConsoleKey.U, true) => Keep(0, After),
        (ConsoleKey.K, true) => Keep(Cursor, ""),
        (ConsoleKey.W, true) => Keep(StartOfWord(), After),
        _ => char.IsControl(key.KeyChar) ? this : Insert(key.KeyChar.ToString()),
    };

    private EditedLine Keep(int first, string rest) => new(Text[..first] + rest, first);

    private int StartOfWord() => Before.TrimEnd().LastIndexOf(' ') + 1;
}
