using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Pbm;

/// <summary>What the command line says.</summary>
/// <param name="Node">Where the node takes commands.</param>
/// <param name="Timeout">For the connection and the whole command; null = no limit on the command.</param>
/// <param name="Command">Words for the node, as they were given; none = a prompt.</param>
internal sealed record PbmOptions(Uri Node, TimeSpan? Timeout, string[] Command)
{
    public const int DefaultPort = 9110;
    private const string Https = "https://";

    private static readonly Option<TimeSpan?> TimeoutOption = new("--timeout")
    {
        Description = "time limit for the whole command [default: 10 to connect, then no limit]",
        HelpName = "SECONDS",
        CustomParser = SecondsIn,
    };

    private static readonly Option<string> CaOption = new("--ca")
    {
        Description = "connect over HTTPS, trusting only the CAs in this PEM file [default: $KV_CA]",
        HelpName = "FILE",
    };

    private static readonly VersionOption VersionOption = new();

    /// <summary>The program's own options and arguments. The node defines the commands.</summary>
    public static Command Own { get; } = new(
        "pbm",
        """
        Sends a command to a running node, or reads commands from a prompt.

          pbm 127.0.0.1:9110 help            lists the node's commands
          pbm 127.0.0.1:9110 cluster show
          pbm 127.0.0.1:9110 cluster show -o json

        A node that runs with --secure needs --ca, and an API key in the variable KV_API_KEY.

        Exit codes: 0 done, 1 the command failed, 2 bad usage or no such command, 3 no connection, 4 access denied.
        """)
    {
        TimeoutOption,
        CaOption,
        new HelpOption("--help", "-h"),
        VersionOption,
        new Argument<string>("host[:port]")
        {
            Description = $"the node's command port [default: 127.0.0.1:{DefaultPort}]. "
                + "A name without a dot needs a port, to tell it from a command",
            Arity = ArgumentArity.ZeroOrOne,
            // Only the words before the host are parsed, so a token here is an unknown option.
            Validators = { given => given.AddError($"pbm has no option {given.Tokens[0].Value}") },
        },
        new Argument<string[]>("command") { Description = "the remaining words, which are sent to the node" },
    };

    public string Address => $"{Node.Host}:{Node.Port}";

    /// <summary>Null = those of this machine.</summary>
    public X509Certificate2Collection? Authorities { get; init; }

    public bool UsesTls => Node.Scheme == Uri.UriSchemeHttps;

    /// <summary>There is an API key, but it would cross a network unencrypted.</summary>
    public bool WithholdsKey => ApiKey is not null && !UsesTls && !Node.IsLoopback;

    /// <summary>Not public, so that the record's text leaves it out.</summary>
    internal string? KeyToSend => WithholdsKey ? null : ApiKey;

    private string? ApiKey { get; init; }

    /// <summary>Reads the options, then the host. The remaining words are the command, left unparsed.</summary>
    /// <returns>Null after printing help, the version or an error; the exit code is then final.</returns>
    public static PbmOptions? Read(
        string[] words, Func<string, string?> variable, TextWriter output, TextWriter errors, out int exitCode)
    {
        var own = 0;
        while (own < words.Length && words[own].StartsWith('-'))
            own += words[own] == TimeoutOption.Name || words[own] == CaOption.Name ? 2 : 1;
        own = Math.Min(own, words.Length);
        var given = Own.Parse(words[..own]);
        var (host, command) = own < words.Length && IsHost(words[own])
            ? (words[own], words[(own + 1)..])
            : ($"127.0.0.1:{DefaultPort}", words[own..]);
        var caFile = given.Errors.Count == 0 ? given.GetValue(CaOption) : null;
        var key = Meant(variable("KV_API_KEY"));
        caFile ??= Meant(variable("KV_CA"));
        var saysHttps = host.StartsWith(Https, StringComparison.OrdinalIgnoreCase);
        exitCode = Program.Done;
        if (given.Action is HelpAction || (given.Errors.Count == 0 && given.GetResult(VersionOption) is not null))
            given.Invoke(new InvocationConfiguration { Output = output });
        else if (given.Errors.Count > 0)
            exitCode = Refuse(string.Join('\n', given.Errors.Select(error => error.Message)), errors);
        else if (NodeAt(saysHttps ? host[Https.Length..] : host, saysHttps || caFile is not null) is not { } node)
            exitCode = Refuse($"'{host}' is not a valid host:port", errors);
        else if (key.AsSpan().ContainsAnyExceptInRange('!', '~'))
            exitCode = Refuse("KV_API_KEY must be the key alone: printable ASCII, without spaces", errors);
        else if (ReadAuthorities(caFile, out var authorities) is { } fault)
            exitCode = Refuse($"Cannot use '{caFile}' (--ca or KV_CA): {fault}", errors);
        else
            return new(node, given.GetValue(TimeoutOption), command) { Authorities = authorities, ApiKey = key };
        return null;
    }

    /// <summary>Strips the line ending and quotes that an env file leaves. An empty variable counts as unset.</summary>
    private static string? Meant(string? value) =>
        value?.Trim().Trim('\uFEFF', '"', '\'') is { Length: > 0 } text ? text : null;

    /// <returns>What is wrong with the file, or null.</returns>
    private static string? ReadAuthorities(string? file, out X509Certificate2Collection? authorities)
    {
        authorities = file is null ? null : [];
        try
        {
            authorities?.ImportFromPemFile(file!);
            return authorities is { Count: 0 } ? "no PEM certificate found" : null;
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or ArgumentException or CryptographicException)
        {
            return e.Message;
        }
    }

    private static int Refuse(string fault, TextWriter errors)
    {
        errors.WriteLine($"{fault}\nSee pbm --help");
        return Program.BadUsage;
    }

    /// <summary>A name without a dot or a port is ambiguous, and is treated as a command.</summary>
    private static bool IsHost(string word) =>
        word.Equals("localhost", StringComparison.OrdinalIgnoreCase) || word.StartsWith('[') || word.Contains(':')
        || word.Contains('.');

    /// <summary>Parses with a scheme that has no default port. IPv6 needs brackets only with a port.</summary>
    private static Uri? NodeAt(string host, bool usesTls) =>
        Uri.TryCreate($"pbm://{(IsBareIpv6(host) ? $"[{host}]" : host)}", UriKind.Absolute, out var uri)
        && uri is { Host.Length: > 0, UserInfo: "", PathAndQuery: "" or "/", Fragment: "" }
            ? new UriBuilder(usesTls ? "https" : "http", uri.Host, uri.Port < 0 ? DefaultPort : uri.Port).Uri
            : null;

    private static bool IsBareIpv6(string host) =>
        !host.StartsWith('[') && IPAddress.TryParse(host, out var address)
        && address.AddressFamily == AddressFamily.InterNetworkV6;

    private static TimeSpan? SecondsIn(ArgumentResult given)
    {
        var text = given.Tokens.Count > 0 ? given.Tokens[0].Value : "";
        if (double.TryParse(
            text.TrimEnd('s'), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            && seconds is > 0 and < 1_000_000)
            return TimeSpan.FromSeconds(seconds);
        given.AddError("--timeout needs a positive number of seconds, as in --timeout 5");
        return null;
    }
}
