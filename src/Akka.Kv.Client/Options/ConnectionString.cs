using System.Data.Common;

namespace Akka.Kv.Client;

/// <summary>Options as one text. No message repeats a part of it, since any may be a misplaced API key.</summary>
internal static class ConnectionString
{
    private static readonly Dictionary<string, Action<KvClientOptions, string>> Keys =
        new(StringComparer.OrdinalIgnoreCase)
        {
            ["Nodes"] = (options, value) => options.AddUrls(value.Contains('=') ? throw new FormatException() : value),
            ["ApiKey"] = (options, value) => options.ApiKey = value,
            ["AllowPlainApiKey"] = (options, value) => options.AllowPlainApiKey = bool.Parse(value),
            ["CertificateAuthorityFile"] = (options, value) => options.CertificateAuthorityFile = value,
            ["Timeout"] = (options, value) => options.Timeout = TimeIn(value),
            ["AttemptTimeout"] = (options, value) => options.AttemptTimeout = TimeIn(value),
            ["WatchIdleTimeout"] = (options, value) => options.WatchIdleTimeout = TimeIn(value),
            ["MaxRequestsPerNode"] =
                (options, value) => options.MaxRequestsPerNode = int.Parse(value, CultureInfo.InvariantCulture),
            ["AutoBatch"] = (options, value) => options.AutoBatch = bool.Parse(value),
            ["FollowNewRing"] = (options, value) => options.FollowNewRing = bool.Parse(value),
            ["PreferReplicas"] = (options, value) => options.PreferReplicas = bool.Parse(value),
            ["Zone"] = (options, value) => options.Zone = value,
        };

    /// <exception cref="ArgumentException">The text is malformed.</exception>
    public static void Read(string text, KvClientOptions options)
    {
        var startsWithUrls = text.TrimStart().StartsWith("http", StringComparison.OrdinalIgnoreCase);
        if (!text.Contains(';') && (!text.Contains('=') || (startsWithUrls && !text.Contains(','))))
        {
            options.AddUrls(text);
            return;
        }

        var pairs = Parse(startsWithUrls ? $"Nodes={text}" : text);
        if (Keys.Keys.Count(pairs.ContainsKey) < pairs.Count)
            throw Malformed($"has an unknown key. The keys are {string.Join(", ", Keys.Keys)}");
        foreach (var (key, set) in Keys.Where(known => pairs.ContainsKey(known.Key)))
        {
            try
            {
                set(options, (string)pairs[key]);
            }
            catch (Exception e) when (e is FormatException or OverflowException)
            {
                throw Malformed($"has an invalid value for {key}");
            }
        }
    }

    private static DbConnectionStringBuilder Parse(string text)
    {
        try
        {
            return new() { ConnectionString = text };
        }
        catch (ArgumentException)
        {
            throw Malformed("is not a list of Key=value");
        }
    }

    /// <summary>A bare number would be taken for days.</summary>
    private static TimeSpan TimeIn(string text) =>
        text.Contains(':') ? TimeSpan.Parse(text, CultureInfo.InvariantCulture) : throw new FormatException();

    private static ArgumentException Malformed(string fault) => new(
        $"The connection string {fault}. Example: Nodes=http://a:8080,http://b:8080;ApiKey=...;Timeout=00:00:15");
}
