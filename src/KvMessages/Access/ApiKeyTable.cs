using System.Security.Cryptography;
using System.Text;

namespace KvMessages.Access;

/// <summary>
/// The API keys that a node accepts, by the SHA-256 of their text. Immutable. A lookup need not take constant time:
/// its duration tells about a hash, which does not help to find a key.
/// </summary>
public sealed class ApiKeyTable
{
    /// <summary>A key that expires is known by the first 160 bits of its hash: access.conf holds no more.</summary>
    internal const int ExpiringHashDigits = 40;

    private readonly Dictionary<string, ApiKey> _byHash;

    /// <summary>The latest expiry that has passed; null = none.</summary>
    private readonly DateTimeOffset? _lastExpiry;

    /// <exception cref="ArgumentException">A hash is malformed or occurs twice.</exception>
    public ApiKeyTable(IEnumerable<(string Sha256, ApiKey Key)> keys)
    {
        _byHash = new(StringComparer.OrdinalIgnoreCase);
        foreach (var (hash, key) in keys)
        {
            if (key.Expires is null && !IsHash(hash))
                throw new ArgumentException($"the sha256 of {key} must have 64 hexadecimal digits", nameof(keys));
            if (!_byHash.TryAdd(hash, key))
                throw new ArgumentException($"{_byHash[hash]} and {key} have the same sha256", nameof(keys));
        }

        // A table that has not seen a clock refuses every key that can expire.
        _lastExpiry = Keys.Max(key => key.Expires);
    }

    private ApiKeyTable(Dictionary<string, ApiKey> byHash, DateTimeOffset now)
    {
        _byHash = byHash;
        _lastExpiry = Keys.Where(key => key.Expires <= now).Max(key => key.Expires);
        NextExpiry = Keys.Where(key => key.Expires > now).Min(key => key.Expires);
    }

    public static ApiKeyTable Empty { get; } = new([]);

    /// <summary>Including those that have expired.</summary>
    public IReadOnlyCollection<ApiKey> Keys => _byHash.Values;

    /// <summary>Null if no key is left to expire.</summary>
    internal DateTimeOffset? NextExpiry { get; }

    private bool HasExpiringKeys => _lastExpiry is not null || NextExpiry is not null;

    /// <summary>The digits that <c>printf %s KEY | sha256sum</c> prints.</summary>
    public static string HashOf(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    public static bool IsHash(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigit);

    /// <returns>Null for an unknown or expired key. An empty text is never a key.</returns>
    public ApiKey? Find(string? text) => Lookup(text) is { } key && !HasExpired(key) ? key : null;

    /// <param name="authorization">The value of an <c>Authorization</c> header: <c>Bearer KEY</c>.</param>
    /// <returns>Null for an unknown or expired key, or another scheme.</returns>
    public ApiKey? FindBearer(string? authorization) => Find(TokenIn(authorization));

    /// <summary>Only for explaining a refusal: the result grants nothing.</summary>
    internal ApiKey? FindExpired(string? authorization) =>
        _lastExpiry is not null && Lookup(TokenIn(authorization)) is { } key && HasExpired(key) ? key : null;

    internal bool HasExpired(ApiKey key) => key.Expires <= _lastExpiry;

    /// <summary>
    /// The table that holds now. It is another object exactly if other keys have expired, so an approval may be cached
    /// for as long as its table is in use. Correcting a clock that was ahead brings the keys back.
    /// </summary>
    internal ApiKeyTable Current(TimeProvider time)
    {
        if (!HasExpiringKeys)
            return this;
        var now = time.GetUtcNow();
        return now < _lastExpiry || now >= NextExpiry ? new(_byHash, now) : this;
    }

    private static string? TokenIn(string? authorization)
    {
        const string Scheme = "Bearer ";
        return authorization?.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) == true
            ? authorization[Scheme.Length..].TrimStart(' ')
            : null;
    }

    private ApiKey? Lookup(string? text)
    {
        if (string.IsNullOrEmpty(text))
            return null;
        var hash = HashOf(text);
        return _byHash.GetValueOrDefault(hash) ?? _byHash.GetValueOrDefault(hash[..ExpiringHashDigits]);
    }
}
