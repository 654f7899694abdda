using System.Globalization;
using System.Net;

namespace KvNode.Ring;

/// <summary>
/// The canonical form of <c>host:port</c>: host names in lower case, IPv6 addresses compressed and in brackets. Input
/// from users and files is converted on entry, so all other code compares strings.
/// </summary>
internal static class NodeAddress
{
    /// <returns>The unchanged text when it is not a node address.</returns>
    public static string Canonical(string text) => Parse(text) ?? text;

    /// <returns>Null when the text is not <c>host:port</c>.</returns>
    public static string? Parse(string text)
    {
        var colon = text.LastIndexOf(':');
        // An IPv6 address needs brackets to separate it from its port.
        return colon > 0 && (text[0] == '[' || text.IndexOf(':') == colon) && HostIn(text[..colon]) is { } host
            && ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, null, out var port) && port > 0
            ? string.Create(CultureInfo.InvariantCulture, $"{host}:{port}")
            : null;
    }

    /// <returns>Null when it is neither a host name nor an address.</returns>
    public static string? HostIn(string text) => Uri.CheckHostName(text) switch
    {
        // A zone names a network interface of one machine, and means nothing to the others.
        UriHostNameType.IPv6 when !text.Contains('%') => $"[{IPAddress.Parse(text)}]",
        UriHostNameType.IPv4 => IsDecimal(text) ? IPAddress.Parse(text).ToString() : null,
        // Digits and dots that are not a valid address are a typo, not a host name.
        UriHostNameType.Dns when !text.All(c => char.IsAsciiDigit(c) || c == '.') =>
            new Uri($"tcp://{text}").IdnHost.TrimEnd('.').ToLowerInvariant(),
        _ => null,
    };

    /// <summary>A zero before a number makes it octal, which hardly anybody means: 010.0.0.1 is 8.0.0.1.</summary>
    private static bool IsDecimal(string text) => !text.Split('.')
        .Any(part => part.Length > 1 && part[0] == '0' && part.TrimStart('0') is { Length: > 1 });
}
