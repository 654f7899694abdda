using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace KvHttp.Queries;

/// <summary>The pieces of a query string, decoded and checked one by one.</summary>
internal static class QueryText
{
    /// <summary>The longest name or number that is looked at; a key may be longer.</summary>
    public const int MaxWord = 64;

    /// <summary>Passes each name and value to <paramref name="parameters"/>.</summary>
    /// <param name="query">With or without the question mark.</param>
    /// <returns>The first error, or null.</returns>
    public static ParameterError? ReadAll<T>(ReadOnlySpan<char> query, ref T parameters)
        where T : struct, IQueryParameters
    {
        if (query.StartsWith('?'))
            query = query[1..];
        Span<byte> buffer = stackalloc byte[Key.MaxBytes];
        while (!query.IsEmpty)
        {
            var pair = CutAt('&', ref query);
            var name = CutAt('=', ref pair);
            if (parameters.Take(name, pair, buffer) is { } error)
                return error;
        }

        return null;
    }

    /// <summary>Retries an unknown name after decoding its escapes.</summary>
    public static ParameterError? ReadEscaped<T>(
        ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer, ref T parameters)
        where T : struct, IQueryParameters
    {
        Span<char> plain = stackalloc char[MaxWord];
        return Unescape(name, plain, out var length) ? parameters.Take(plain[..length], value, buffer) : null;
    }

    /// <summary>Returns the text before the mark, and advances past the mark.</summary>
    public static ReadOnlySpan<char> CutAt(char mark, ref ReadOnlySpan<char> text)
    {
        var at = text.IndexOf(mark);
        var before = at < 0 ? text : text[..at];
        text = at < 0 ? default : text[(at + 1)..];
        return before;
    }

    /// <param name="plain">Receives the decoded name; <see cref="MaxWord"/> characters long.</param>
    /// <returns>False when there are no escapes, or the result cannot be a known name.</returns>
    public static bool Unescape(ReadOnlySpan<char> name, Span<char> plain, out int length)
    {
        Span<byte> buffer = stackalloc byte[MaxWord];
        length = 0;
        if (!name.ContainsAny('%', '+')
            || PercentDecoder.Decode(name, buffer, out length) != PercentDecoder.Outcome.Done)
            return false;
        for (var i = 0; i < length; i++)
            plain[i] = (char)buffer[i];
        return !plain[..length].ContainsAny('%', '+');
    }

    /// <param name="buffer">Room for <see cref="Key.MaxBytes"/> bytes.</param>
    /// <param name="key">Null when there is an error.</param>
    public static ParameterError? ReadKey(string name, ReadOnlySpan<char> value, Span<byte> buffer, out Key? key)
    {
        key = null;
        var outcome = PercentDecoder.Decode(value, buffer, out var length);
        if (outcome == PercentDecoder.Outcome.TooLong)
            return new ParameterError(name, $"the key is longer than {Key.MaxBytes} bytes");
        if (outcome != PercentDecoder.Outcome.Done)
            return ParameterError.Undecodable(name, outcome);
        if (length == 0)
            return new ParameterError(name, "the key is empty");
        if (!Utf8.IsValid(buffer[..length]))
            return new ParameterError(name, "the key is not valid UTF-8");
        key = Key.FromUtf8(buffer[..length]);
        return null;
    }

    /// <param name="view">Null when there is an error.</param>
    public static ParameterError? ReadView(string name, ReadOnlySpan<char> value, Span<byte> buffer, out Version? view)
    {
        view = null;
        if (PercentDecoder.Decode(value, buffer[..MaxWord], out var length) != PercentDecoder.Outcome.Done
            || length != 2 * sizeof(ulong)
            || !ulong.TryParse(buffer[..length], NumberStyles.AllowHexSpecifier, null, out var id))
            return new ParameterError(name, $"{name} must be the 16 hexadecimal digits of a view");
        view = new Version(id);
        return null;
    }

    public static ParameterError? ReadNumber(
        string name, ReadOnlySpan<char> value, Span<byte> buffer, long min, long max, out long number)
    {
        number = 0;
        return ReadWord(name, value, buffer, out var word)
            ?? (Digits.TryParse(word, out number) && number >= min && number <= max
                ? null
                : new ParameterError(name, $"{name} must be a number from {min} to {max}"));
    }

    public static ParameterError? ReadDuration(
        string name, ReadOnlySpan<char> value, Span<byte> buffer, long min, long max, out long milliseconds)
    {
        milliseconds = 0;
        if (ReadWord(name, value, buffer, out var word) is { } error)
            return error;
        if (!DurationText.TryParse(word, out milliseconds))
            return new ParameterError(name, $"{name} must be {DurationText.Forms}");
        return milliseconds < min ? new ParameterError(name, $"{name} must be at least {min} ms")
            : milliseconds > max ? new ParameterError(name, $"{name} must be at most {max} ms")
            : null;
    }

    /// <summary>Ignores case, since Python and .NET write a boolean as <c>True</c>.</summary>
    public static ParameterError? ReadSwitch(string name, ReadOnlySpan<char> value, Span<byte> buffer, out bool isOn)
    {
        var error = ReadWord(name, value, buffer, out var word);
        var isBit = Digits.TryParse(word, out var number) && number <= 1;
        isOn = isBit ? number == 1 : Ascii.EqualsIgnoreCase(word, "true"u8);
        return isBit || isOn || Ascii.EqualsIgnoreCase(word, "false"u8)
            ? null
            : error ?? new ParameterError(name, $"{name} must be 1, true, 0 or false");
    }

    /// <param name="word">The decoded value; empty after an error, or beyond <see cref="MaxWord"/> bytes.</param>
    public static ParameterError? ReadWord(
        string name, ReadOnlySpan<char> value, Span<byte> buffer, out ReadOnlySpan<byte> word)
    {
        var outcome = PercentDecoder.Decode(value, buffer[..MaxWord], out var length);
        word = buffer[..(outcome == PercentDecoder.Outcome.Done ? length : 0)];
        return outcome is PercentDecoder.Outcome.Done or PercentDecoder.Outcome.TooLong
            ? null
            : ParameterError.Undecodable(name, outcome);
    }
}
