using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Configuration;

namespace KvNode.Remoting.Tls;

/// <summary>Tells nodes from the other holders of a CA's certificates.</summary>
/// <param name="names">Hosts, or <c>*.domain</c> for all names below a domain. Empty = no restriction.</param>
internal sealed class PeerNames(IReadOnlyList<string> names)
{
    public const string Key = "kv.access.peer-names";

    public bool IsEmpty => names.Count == 0;

    /// <exception cref="ConfigurationException">An entry is not a host.</exception>
    public static PeerNames Of(Config config)
    {
        var reader = new SettingsReader(config);
        var entries = reader.List(Key);
        reader.ThrowIfFaulty();
        return entries.FirstOrDefault(name => !IsHost(name is ['*', '.', .. var domain] ? domain : name)) is { } bad
            ? throw new ConfigurationException($"{Key}: \"{bad}\" must be a name, an address, or *.domain")
            : new PeerNames(entries);
    }

    public static bool Names(X509Certificate2 certificate, string host, bool allowWildcards = true)
    {
        try
        {
            return IsHost(host) && certificate.MatchesHostname(host.Trim('[', ']'), allowWildcards);
        }
        catch (CryptographicException)
        {
            // A certificate whose names cannot be decoded has none.
            return false;
        }
    }

    public bool Allow(X509Certificate2 certificate) => IsEmpty || names.Any(name => name is ['*', .. var suffix]
        ? certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(extension => extension.EnumerateDnsNames())
            .Any(named => named.EndsWith(suffix, StringComparison.OrdinalIgnoreCase))
        : Names(certificate, name, allowWildcards: false));

    private static bool IsHost(string name) => Uri.CheckHostName(name) != UriHostNameType.Unknown;
}
