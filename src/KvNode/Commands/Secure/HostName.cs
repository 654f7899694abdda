using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using KvPlatform;

namespace KvNode.Commands.Secure;

/// <summary>Checks the names that go into a certificate. A host's name is also that of its folder.</summary>
internal static partial class HostName
{
    private const int MaxLength = 253;

    /// <returns>The text without surrounding spaces, and an IPv6 address without brackets.</returns>
    /// <exception cref="SettingsException">It is neither a DNS name nor an IP address.</exception>
    public static string Parse(string text, bool allowWildcard = false)
    {
        var name = text.Trim() is ['[', .. var inner, ']'] ? inner : text.Trim();
        return Fault(name, allowWildcard) is { } fault
            ? throw new SettingsException($"{ConfigLayers.Quote(text)} {fault}")
            : name;
    }

    /// <summary>The same text for all spellings of one name or address.</summary>
    public static string Canonical(string name) =>
        IPAddress.TryParse(name, out var address) ? address.ToString() : name.ToLowerInvariant();

    /// <summary>The name of a host's folder. Windows forbids the colons of an IPv6 address; no host has a +.</summary>
    public static string ToFolder(string name) => FileNames.AllowColons ? name : name.Replace(':', '+');

    /// <summary>The host that a folder belongs to, on whichever system it was made.</summary>
    public static string OfFolder(string path) => Path.GetFileName(path).Replace('+', ':');

    private static string? Fault(string name, bool allowWildcard)
    {
        if (WithPort().IsMatch(name))
            return "has a port; a certificate names only the host";
        if (IPAddress.TryParse(name, out var address) && address.AddressFamily == AddressFamily.InterNetworkV6)
            return name.AsSpan().ContainsAny('%', '[') ? "must be a plain IPv6 address, without a zone" : null;
        // The parser also accepts "10.1" and octal numbers, which are more likely typing errors.
        if (address is not null || Numeric().IsMatch(name))
            return address?.ToString() == name ? null : "is not an IPv4 address in the form 10.0.0.1";

        var isWildcard = name.StartsWith("*.", StringComparison.Ordinal);
        var labels = name[(isWildcard ? 2 : 0)..].Split('.');
        if (name.Length > MaxLength || !labels.All(label => Label().IsMatch(label)))
            return "is neither an IP address nor a DNS name in ASCII, such as kv1.example.org";
        if (isWildcard && !allowWildcard)
            return "is a wildcard; pass it with --name";
        return isWildcard && labels.Length < 2 ? "needs at least two labels after the *, or clients refuse it" : null;
    }

    [GeneratedRegex(@"\A(\[.*\]|[^:]+):[0-9]+\z")]
    private static partial Regex WithPort();

    [GeneratedRegex(@"\A[0-9][0-9.]*\z")]
    private static partial Regex Numeric();

    [GeneratedRegex(@"\A(?!-)[A-Za-z0-9_-]{1,63}(?<!-)\z")]
    private static partial Regex Label();
}
