using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client;

/// <summary>How a <see cref="KvClient"/> reaches its ring. The client reads them once, when it is created.</summary>
public sealed class KvClientOptions
{
    /// <summary>Null until it is set.</summary>
    private bool? _followNewRing;

    /// <summary>The URLs of one or more nodes of a ring, such as <c>http://localhost:8080</c>, or of a proxy.</summary>
    public IList<Uri> Nodes { get; private set; } = [];

    /// <summary>The API key for a secured ring. It is sent only over HTTPS, or to loopback.</summary>
    public string? ApiKey { get; set; }

    /// <summary>Whether to send the API key over plain HTTP too, as to a service mesh that encrypts it.</summary>
    /// <remarks>The default is false, unless the variable <c>KV_PLAIN_API_KEY</c> is <c>on</c>.</remarks>
    public bool AllowPlainApiKey { get; set; } = Environment.GetEnvironmentVariable("KV_PLAIN_API_KEY") == "on";

    /// <summary>A PEM file with the only CAs to trust. By default, the machine's are.</summary>
    public string? CertificateAuthorityFile { get; set; }

    /// <summary>The deadline of a call, with all its retries. The default is 15 seconds.</summary>
    /// <remarks>A listing has this time for each page, a batch for each request, and a watch to connect.</remarks>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The time that one node has to answer. The default is 5 seconds.</summary>
    /// <remarks>
    /// Keep it above twice the nodes' <c>kv.replication.deadline</c>, which a batch may take. A read that fails fast
    /// gets half of this time, a page of a prefix's deletion twice as much, and a transaction up to 2.5 times as much.
    /// </remarks>
    public TimeSpan AttemptTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The silence after which a watch moves to another node. The default is 15 seconds.</summary>
    /// <remarks>Keep it at three times the nodes' <c>kv.watch.heartbeat</c>.</remarks>
    public TimeSpan WatchIdleTimeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The calls in flight at one node; more wait in a queue. The default is 64.</summary>
    /// <remarks>
    /// Raise it for a distant ring, or for one URL that stands for many nodes. Time in the queue counts towards
    /// <see cref="Timeout"/> only while the node serves nothing. Watches do not wait in it. Lease renewals, and reads
    /// that fail fast, each have as many places again. So a client can keep about 800 leases with the default
    /// options through each URL that takes 300 ms.
    /// </remarks>
    public int MaxRequestsPerNode { get; set; } = 64;

    /// <summary>Whether concurrent gets, deletes and small puts share requests. The default is false.</summary>
    /// <remarks>
    /// It raises the rate of many concurrent calls with small values. A lone call leaves at once; any other may wait up
    /// to 10 ms. Each keeps its own result, timeout and cancellation. Calls with a condition, and puts of over 2 KiB,
    /// are always sent alone. A shared request has no caller's <see cref="ExecutionContext"/>, so handlers of the
    /// <see cref="HttpClient"/> see neither its <see cref="System.Diagnostics.Activity"/> nor other ambient state.
    /// </remarks>
    public bool AutoBatch { get; set; }

    /// <summary>Whether to go on when the URLs lead to a new ring, as after a restore. The default is false.</summary>
    /// <remarks>A new ring may be empty, so turn it on only if the program can bear to lose all its keys.</remarks>
    public bool FollowNewRing
    {
        get => _followNewRing ?? false;
        set => _followNewRing = value;
    }

    /// <summary>Whether a call for one key goes to a replica, which saves a hop. The default is false.</summary>
    /// <remarks>
    /// The client chooses only among <see cref="Nodes"/>, so list them all. It asks each for its partitions in the
    /// background, at most every 30 seconds.
    /// </remarks>
    public bool PreferReplicas { get; set; }

    /// <summary>The zone where this program runs. With <see cref="PreferReplicas"/>, its replicas go first.</summary>
    public string? Zone { get; set; }

    /// <summary>The clock for deadlines, pauses and leases.</summary>
    public TimeProvider TimeProvider { get; set; } = TimeProvider.System;

    /// <summary>Where failed nodes, interrupted watches and lost leases are logged.</summary>
    public ILoggerFactory? LoggerFactory { get; set; }

    /// <summary>Adds nodes by their URLs. Each text may hold several, separated by commas.</summary>
    /// <remarks>A text may also be a <see cref="WithConnectionString">connection string</see>.</remarks>
    /// <returns>These options.</returns>
    /// <exception cref="ArgumentException">A text is not a URL.</exception>
    public KvClientOptions WithNodes(params IEnumerable<string> urls)
    {
        foreach (var text in NotNull(urls, nameof(urls)))
            ConnectionString.Read(text, this);
        return this;
    }

    /// <summary>Takes options from a text such as <c>Nodes=http://a:8080,http://b:8080;ApiKey=...</c>.</summary>
    /// <remarks>The keys are the options' names. <c>Nodes=</c> may be left out at the start.</remarks>
    /// <returns>These options.</returns>
    /// <exception cref="ArgumentException">The text is malformed, or has an unknown key.</exception>
    public KvClientOptions WithConnectionString(string connectionString) =>
        WithNodes(NotNull([connectionString], nameof(connectionString)));

    /// <summary>Takes the connection string with this name, as <c>AddKvClient(name)</c> does.</summary>
    /// <remarks>If <c>orders-kv</c> is not set, Aspire's spelling for variables is tried: <c>orders_kv</c>.</remarks>
    /// <returns>These options.</returns>
    /// <exception cref="ArgumentException">The connection string is missing or malformed.</exception>
    public KvClientOptions ReadConnectionString(IConfiguration configuration, string name)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        ArgumentException.ThrowIfNullOrEmpty(name);
        var connection = new ConnectionName(name);
        return connection.TryRead(configuration, this) ? this : throw new ArgumentException(
            $"{connection.IsNotSet}. Set the connection string, as WithReference does in an Aspire AppHost.");
    }

    /// <summary>Takes the options that a section sets. <c>Nodes</c> is a list, or one text with commas.</summary>
    /// <remarks>A section with a value, such as <c>ConnectionStrings:Kv</c>, is a connection string.</remarks>
    /// <returns>These options.</returns>
    public KvClientOptions Read(IConfiguration section)
    {
        ArgumentNullException.ThrowIfNull(section);
        var nodes = section.GetSection(nameof(Nodes));
        ApiKey = section[nameof(ApiKey)] ?? ApiKey;
        AllowPlainApiKey = section.GetValue(nameof(AllowPlainApiKey), AllowPlainApiKey);
        CertificateAuthorityFile = section[nameof(CertificateAuthorityFile)] ?? CertificateAuthorityFile;
        Timeout = section.GetValue(nameof(Timeout), Timeout);
        AttemptTimeout = section.GetValue(nameof(AttemptTimeout), AttemptTimeout);
        WatchIdleTimeout = section.GetValue(nameof(WatchIdleTimeout), WatchIdleTimeout);
        MaxRequestsPerNode = section.GetValue(nameof(MaxRequestsPerNode), MaxRequestsPerNode);
        AutoBatch = section.GetValue(nameof(AutoBatch), AutoBatch);
        _followNewRing = section.GetValue(nameof(FollowNewRing), _followNewRing);
        PreferReplicas = section.GetValue(nameof(PreferReplicas), PreferReplicas);
        Zone = section[nameof(Zone)] ?? Zone;
        if (section is IConfigurationSection { Value: { Length: > 0 } connectionString })
            return WithConnectionString(connectionString);
        // A text, as from an environment variable, replaces a file's list.
        return string.IsNullOrEmpty(nodes.Value)
            ? WithNodes(nodes.GetChildren().Select(node => node.Value ?? ""))
            : WithNodes(nodes.Value);
    }

    /// <summary>Makes the options for a library's own client, such as that of a configuration source.</summary>
    /// <returns>A copy in which <see cref="FollowNewRing"/> is on, unless it was set to false.</returns>
    public KvClientOptions FollowingByDefault()
    {
        var copy = (KvClientOptions)MemberwiseClone();
        copy.Nodes = [.. Nodes];
        copy._followNewRing ??= true;
        return copy;
    }

    /// <summary>Sets <see cref="FollowNewRing"/>, unless the user has.</summary>
    internal void SuggestFollowing(bool? follows) => _followNewRing ??= follows;

    internal static string[] NotNull(IEnumerable<string>? texts, string name) =>
        texts?.ToArray() is { } all && Array.TrueForAll(all, text => text is not null)
            ? all
            : throw new ArgumentNullException(name, "A URL or connection string is null. Is its setting missing?");

    internal void AddUrls(string list)
    {
        foreach (var url in list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            if (!Uri.TryCreate(url, UriKind.Absolute, out var node))
                throw new ArgumentException(NoUrl(url));
            Nodes.Add(node);
        }
    }

    /// <summary>What is wrong with these options, a sentence each.</summary>
    internal IEnumerable<string> Faults()
    {
        if (Nodes.Count == 0)
            yield return "No node is configured. Add at least one URL, such as http://localhost:8080.";
        foreach (var node in Nodes)
        {
            // .NET's service discovery resolves the last.
            if (node is not { IsAbsoluteUri: true, Scheme: "http" or "https" or "https+http" })
                yield return NoUrl(node?.OriginalString);
            else if (node is not { UserInfo: "", Query: "", Fragment: "" })
                yield return $"The URL of {node.Authority} must have no user name, password, query or fragment.";
        }

        if (ApiKey.AsSpan().ContainsAnyExceptInRange('!', '~'))
            yield return "The API key must be printable ASCII, without spaces or line breaks.";
        if (MaxRequestsPerNode < 1)
            yield return $"{nameof(MaxRequestsPerNode)} is {MaxRequestsPerNode}, but must be at least 1.";
        if (Zone is { } zone && (zone.Length > 63 || !zone.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-')))
            yield return $"{nameof(Zone)} must be a zone's name: up to 63 letters, digits, dots or hyphens.";

        (string Name, TimeSpan Value)[] timeouts =
        [
            (nameof(Timeout), Timeout), (nameof(AttemptTimeout), AttemptTimeout),
            (nameof(WatchIdleTimeout), WatchIdleTimeout),
        ];
        foreach (var (name, value) in timeouts)
        {
            if (value <= TimeSpan.Zero || value > TimeSpan.FromDays(1))
                yield return $"{name} is {value}, but must be positive and at most a day. Five seconds are 00:00:05.";
        }
    }

    private static string NoUrl(string? text) =>
        $"'{text}' is not an HTTP URL. Write it as http://host:port or https://host:port.";
}
