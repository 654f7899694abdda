using System.Text;

namespace KvMessages;

/// <summary>
/// The keys that begin with a text: exactly those from <see cref="Start"/> up to <see cref="End"/>. Both bounds are
/// valid keys, because peers refuse any other.
/// </summary>
public sealed record KeyPrefix
{
    private static readonly Key Lowest = Key.Of("\0");

    private readonly Key? _text;

    private KeyPrefix(Key? text) => (_text, End) = (text, text is null ? null : EndOf(text.Utf8.Span));

    /// <summary>The prefix of every key.</summary>
    public static KeyPrefix Empty { get; } = new(text: null);

    public ReadOnlyMemory<byte> Utf8 => _text?.Utf8 ?? ReadOnlyMemory<byte>.Empty;

    /// <summary>The lowest key with this prefix.</summary>
    public Key Start => _text ?? Lowest;

    /// <summary>The lowest key above all those with this prefix; null = there is none.</summary>
    public Key? End { get; }

    /// <param name="text">Null = the empty prefix.</param>
    public static KeyPrefix Of(Key? text) => text is null ? Empty : new KeyPrefix(text);

    /// <exception cref="ArgumentException">The text is neither empty nor a valid key.</exception>
    public static KeyPrefix Of(string text) => text.Length == 0 ? Empty : new KeyPrefix(Key.Of(text));

    public bool Matches(Key key) => key.Utf8.Span.StartsWith(Utf8.Span);

    public bool Covers(KeyPrefix other) => other.Utf8.Span.StartsWith(Utf8.Span);

    public override string ToString() => _text?.ToString() ?? "";

    /// <summary>
    /// Raises the last code point. If it is the highest, or a higher one would make the key too long, no key has a
    /// higher one in that place, so the code point before it is raised instead.
    /// </summary>
    private static Key? EndOf(ReadOnlySpan<byte> prefix)
    {
        Span<byte> end = stackalloc byte[Key.MaxBytes];
        prefix.CopyTo(end);
        while (!prefix.IsEmpty)
        {
            Rune.DecodeLastFromUtf8(prefix, out var last, out var length);
            prefix = prefix[..^length];
            if (After(last) is { } next && next.TryEncodeToUtf8(end[prefix.Length..], out var written))
                return Key.FromUtf8(end[..(prefix.Length + written)]);
        }

        return null;
    }

    private static Rune? After(Rune rune) => rune.Value switch
    {
        0x10FFFF => null,
        // UTF-8 has no surrogates.
        0xD7FF => new Rune(0xE000),
        _ => new Rune(rune.Value + 1),
    };
}
