using System.Diagnostics.CodeAnalysis;

namespace Akka.Kv.Client;

/// <summary>Identifies one write of a key; its <c>ETag</c>. The versions of a key only rise.</summary>
/// <param name="Value">The version as a number.</param>
public readonly record struct KvVersion(ulong Value) : IComparable<KvVersion>
{
    private const int Digits = 16;

    /// <summary>Reads 16 hexadecimal digits, or an <c>ETag</c> with them, strong or weak.</summary>
    /// <exception cref="FormatException">The text is not a version.</exception>
    public static KvVersion Parse(string text) => TryParse(text, out var version)
        ? version
        : throw new FormatException($"A version has {Digits} hexadecimal digits, as in 1a1fc30134807e32.");

    /// <summary>Reads 16 hexadecimal digits, or an <c>ETag</c> with them, strong or weak.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out KvVersion version)
    {
        var digits = text.AsSpan() switch
        {
            ['"', .. var strong, '"'] => strong,
            // A proxy that compresses a response weakens its tag, which still names the same write.
            ['W', '/', '"', .. var weak, '"'] => weak,
            var bare => bare,
        };
        ulong value = 0;
        var isValid = digits.Length == Digits
            && ulong.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out value);
        version = new(value);
        return isValid;
    }

    /// <summary>Whether the left write came before the right one.</summary>
    public static bool operator <(KvVersion left, KvVersion right) => left.Value < right.Value;

    /// <summary>Whether the left write came after the right one.</summary>
    public static bool operator >(KvVersion left, KvVersion right) => left.Value > right.Value;

    /// <summary>Whether the left write is the right one, or came before it.</summary>
    public static bool operator <=(KvVersion left, KvVersion right) => left.Value <= right.Value;

    /// <summary>Whether the left write is the right one, or came after it.</summary>
    public static bool operator >=(KvVersion left, KvVersion right) => left.Value >= right.Value;

    /// <inheritdoc/>
    public int CompareTo(KvVersion other) => Value.CompareTo(other.Value);

    /// <summary>The 16 hexadecimal digits.</summary>
    public override string ToString() => Value.ToString("x16", CultureInfo.InvariantCulture);
}
