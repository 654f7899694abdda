using System.Security.Cryptography;
using System.Text;

namespace KvMessages.Access;

/// <summary>
/// The API keys that a node accepts, by the SHA-256 of their text. Immutable. A lookup need not take constant time:
/// its duration tells about a hash, which does not help to find a key.
/// </summary>
public sealed class ApiKeyTable
{
    private readonly Dictionary<string, ApiKey> _byHash = new(StringComparer.OrdinalIgnoreCase);

    /// <exception cref="ArgumentException">A hash is malformed or occurs twice.</exception>
    public ApiKeyTable(IEnumerable<(string Sha256, ApiKey Key)> keys)
    {
        foreach (var (hash, key) in keys)
        {
            if (!IsHash(hash))
                throw new ArgumentException($"the sha256 of {key} must have 64 hexadecimal digits", nameof(keys));
            if (!_byHash.TryAdd(hash, key))
                throw new ArgumentException($"{_byHash[hash]} and {key} have the same sha256", nameof(keys));
        }
    }

    public static ApiKeyTable Empty { get; } = new([]);

    public IReadOnlyCollection<ApiKey> Keys => _byHash.Values;

    /// <summary>The digits that <c>printf %s KEY | sha256sum</c> prints.</summary>
    public static string HashOf(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    public static bool IsHash(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigit);

    /// <returns>Null for an unknown key. An empty text is never a key.</returns>
    public ApiKey? Find(string? text) => string.IsNullOrEmpty(text) ? null : _byHash.GetValueOrDefault(HashOf(text));

    /// <param name="authorization">The value of an <c>Authorization</c> header: <c>Bearer KEY</c>.</param>
    /// <returns>Null for an unknown key or another scheme.</returns>
    public ApiKey? FindBearer(string? authorization)
    {
        const string Scheme = "Bearer ";
        return authorization?.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) == true
            ? Find(authorization[Scheme.Length..].TrimStart(' '))
            : null;
    }
}
