using KvPlatform.Text;

namespace KvCommands.Data;

/// <summary>The options by which a command finds its ring.</summary>
internal static class RingOptions
{
    public const string DefaultUrl = "http://localhost:8080";

    public static Option<string[]> Url { get; } = new("--url")
    {
        Description = $"one or more nodes, separated by commas [default: $KV_URL, or {DefaultUrl}]",
        HelpName = "URL,...",
    };

    public static Option<string> Ca { get; } = new("--ca")
    {
        Description = "PEM file with a secured ring's CA certificate; the key goes in $KV_API_KEY [default: $KV_CA]",
        HelpName = "FILE",
    };

    /// <exception cref="ArgumentException">A URL is wrong; the message is for the user.</exception>
    public static KvClientOptions Read(ParseResult parsed)
    {
        var options = new KvClientOptions
        {
            ApiKey = Variable(RingNaming.Usual.ApiKeyVariable),
            CertificateAuthorityFile = parsed.GetValue(Ca) ?? Variable("KV_CA"),
        };
        return options.WithNodes(parsed.GetValue(Url) is [_, ..] given ? given : [Variable("KV_URL") ?? DefaultUrl]);
    }

    /// <returns>Null if it is unset or empty.</returns>
    public static string? Variable(string name) =>
        TypedText.Meant(Environment.GetEnvironmentVariable(name) ?? "") is { Length: > 0 } text ? text : null;
}
