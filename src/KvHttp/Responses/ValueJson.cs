using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Unicode;

namespace KvHttp.Responses;

/// <summary>
/// A value in an answer's JSON: the field <c>text</c>, or <c>value</c> in Base64. Escapes can make text six times as
/// long, so text is encoded in pieces, and its sender charges the <see cref="Growth"/> to the memory budget.
/// </summary>
internal static class ValueJson
{
    private const int Piece = 2048;

    private static JavaScriptEncoder Encoder => JavaScriptEncoder.UnsafeRelaxedJsonEscaping;

    public static bool IsText(ReadOnlySpan<byte> value, ValueEncoding encoding) =>
        encoding == ValueEncoding.Text && Utf8.IsValid(value);

    public static void Write(Utf8JsonWriter json, ReadOnlySpan<byte> value, ValueEncoding encoding)
    {
        if (!IsText(value, encoding))
        {
            json.WriteBase64String("value"u8, value);
            return;
        }

        json.WritePropertyName("text"u8);
        // The writer joins a character that spans two pieces.
        for (; value.Length > Piece; value = value[Piece..])
            json.WriteStringValueSegment(value[..Piece], isFinalSegment: false);
        json.WriteStringValueSegment(value, isFinalSegment: true);
    }

    /// <summary>The bytes that escapes add to a value; 0 unless it is sent as text.</summary>
    public static long Growth(ReadOnlySpan<byte> value, ValueEncoding encoding) =>
        IsText(value, encoding) ? Escape(value, output: null) - value.Length : 0;

    /// <summary>Writes the inside of a JSON string.</summary>
    /// <param name="output">Null only counts.</param>
    /// <returns>The length with escapes, in bytes.</returns>
    public static long Escape(ReadOnlySpan<byte> text, IBufferWriter<byte>? output)
    {
        if (Encoder.FindFirstCharacterToEncodeUtf8(text) < 0)
        {
            output?.Write(text);
            return text.Length;
        }

        Span<byte> piece = stackalloc byte[Piece];
        var length = 0L;
        while (!text.IsEmpty)
        {
            Encoder.EncodeUtf8(text, piece, out var consumed, out var written);
            output?.Write(piece[..written]);
            length += written;
            text = text[consumed..];
        }

        return length;
    }
}
