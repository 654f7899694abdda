using System.Runtime.CompilerServices;
using System.Text;

namespace Akka.Kv.Client;

/// <summary>Keys and texts as the store keeps them.</summary>
internal static class Utf8
{
    private const int MaxKeySize = 1024;

    /// <summary>Throws on what it cannot convert. Replacing it would make two keys one, or damage a value.</summary>
    public static UTF8Encoding Strict { get; } = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    public static string CheckKey(string key, [CallerArgumentExpression(nameof(key))] string? name = null)
    {
        ArgumentNullException.ThrowIfNull(key, name);
        return key.Length > 0 ? CheckPrefix(key, name) : throw new ArgumentException("A key must not be empty.", name);
    }

    public static string CheckPrefix(string prefix, [CallerArgumentExpression(nameof(prefix))] string? name = null)
    {
        ArgumentNullException.ThrowIfNull(prefix, name);
        try
        {
            var size = Strict.GetByteCount(prefix);
            return size <= MaxKeySize
                ? prefix
                : throw new ArgumentException($"The key has {size} bytes of UTF-8; the limit is {MaxKeySize}.", name);
        }
        catch (EncoderFallbackException e)
        {
            throw new ArgumentException($"The key has an unpaired surrogate at index {e.Index}.", name, e);
        }
    }
}
