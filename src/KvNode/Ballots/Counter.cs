using System.Globalization;
using System.Text;

namespace KvNode.Ballots;

/// <summary>
/// A counter's value: a signed 64-bit number in its shortest decimal form. Text like <c>007</c> or <c>+49</c> is no
/// counter, since a sum would lose part of it. One line ending may follow, as <c>echo</c> leaves it.
/// </summary>
internal static class Counter
{
    private const int MaxLength = 20;

    public static byte[] Format(long value) => Encoding.ASCII.GetBytes(value.ToString(CultureInfo.InvariantCulture));

    /// <param name="live">The key's value; null = it has none, which counts as 0.</param>
    /// <returns>Null if the value is not a number.</returns>
    public static long? Read(Entry? live)
    {
        if (live is null)
            return 0;
        var text = live.Value.Span;
        if (text.EndsWith("\n"u8))
            text = text.EndsWith("\r\n"u8) ? text[..^2] : text[..^1];
        return text.Length <= MaxLength
            && long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value)
            && text.SequenceEqual(Format(value))
                ? value
                : null;
    }

    /// <param name="value">As from <see cref="Read"/>.</param>
    /// <returns>Null if the increment applies to the value.</returns>
    public static AddRefusal? Refusal(long? value, AddEntity increment)
    {
        if (value is not { } number)
            return AddRefusal.NotANumber;
        if (increment.Bounds?.Forbid(number, increment.By) == true)
            return AddRefusal.OutOfBounds;
        var sum = (Int128)number + increment.By;
        return sum < long.MinValue || sum > long.MaxValue ? AddRefusal.Overflow : null;
    }

    /// <param name="value">As from <see cref="Read"/>.</param>
    /// <param name="read">The answer that has shown the value.</param>
    /// <returns>Null unless the request is an increment that the value refuses.</returns>
    public static NotAdded? ReplyIfRefused(long? value, ClientRequest request, ClientReply read) =>
        request is AddEntity increment && Refusal(value, increment) is { } reason
            ? new NotAdded(reason, read.Acks, read.From) { Value = value.GetValueOrDefault() }
            : null;
}
