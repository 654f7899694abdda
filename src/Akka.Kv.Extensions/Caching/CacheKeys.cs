using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Utf8 = System.Text.Unicode.Utf8;

namespace Akka.Kv.Extensions.Caching;

/// <summary>Gives every string a key of its own in the store.</summary>
internal sealed class CacheKeys(string prefix)
{
    private const int MaxKeySize = 1024;
    private const char HashMark = '#';

    public const int MaxPrefixSize = MaxKeySize - 1 - (2 * SHA256.HashSizeInBytes);

    private readonly int _room = MaxKeySize - Encoding.UTF8.GetByteCount(prefix);

    /// <summary>The key of the <see cref="ClockCheck"/>, which no entry can have.</summary>
    public string Clock => $"{prefix}{HashMark}clock";

    public static bool IsPrefix(string? text) => text is not null && Fits(text, MaxPrefixSize);

    /// <remarks>A key that starts with the mark is hashed too, so none can pose as the hash of another.</remarks>
    public string For(string key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return key is [not HashMark, ..] && Fits(key, _room) ? prefix + key : $"{prefix}{HashMark}{HashOf(key)}";
    }

    private static bool Fits(string text, int size) => Utf8.FromUtf16(
        text, stackalloc byte[size], out _, out _, replaceInvalidSequences: false) == OperationStatus.Done;

    /// <summary>Hashes the code units: an encoder would replace all unpaired surrogates with one character.</summary>
    private static string HashOf(string key)
    {
        var units = new byte[key.Length * sizeof(char)];
        for (var i = 0; i < key.Length; i++)
            BinaryPrimitives.WriteUInt16LittleEndian(units.AsSpan(i * sizeof(char)), key[i]);
        return Convert.ToHexString(SHA256.HashData(units)).ToLowerInvariant();
    }
}
