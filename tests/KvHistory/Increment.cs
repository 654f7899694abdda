using System.Globalization;

namespace KvHistory;

/// <summary>What an <see cref="OperationKind.Add"/> asks for.</summary>
/// <param name="ExpiresAt">The earliest expiry of a counter that it creates; null = never.</param>
/// <param name="ExpirySlack">By how many milliseconds that expiry may be later.</param>
public sealed record Increment(long By, long? ExpiresAt = null, long ExpirySlack = 0)
{
    /// <summary>As in a history file.</summary>
    public override string ToString() => ExpiresAt is null
        ? string.Create(CultureInfo.InvariantCulture, $"by {By}")
        : string.Create(CultureInfo.InvariantCulture, $"by {By} until {ExpiresAt} {ExpirySlack}");
}
