using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Akka.Kv.Client.Transport.Http;
using Akka.Kv.Client.Transport.Nodes;

namespace KvCommands.Bulk;

/// <summary>Asks nodes what the client does not tell: their ring, their time, and whether one of them hangs.</summary>
internal sealed class RingProbe(KvClientOptions options, HttpMessageHandler handler) : IDisposable
{
    private const int MaxAnswerSize = 16 << 20;

    private readonly HttpClient _http =
        new(handler) { Timeout = options.AttemptTimeout, MaxResponseContentBufferSize = MaxAnswerSize };

    public IReadOnlyList<Uri> Nodes => [.. options.Nodes];

    /// <param name="options">Options that a client has accepted.</param>
    public static RingProbe For(KvClientOptions options)
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            Proxy = OutgoingProxy.For(options.Nodes),
        };
        if (options.CertificateAuthorityFile is { Length: > 0 } file)
        {
            var policy = handler.SslOptions.CertificateChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            };
            policy.CustomTrustStore.ImportFromPemFile(file);
        }

        return new(options, handler);
    }

    /// <summary>Asks all nodes at once, so that one that hangs delays nothing.</summary>
    public async Task<RingFingerprint> IdentifyAsync()
    {
        using var answered = new CancellationTokenSource();
        var identities = await Task.WhenAll(options.Nodes.Select(async node =>
        {
            var identity = (await AskAsync(node, answered.Token))?.Identity;
            if (identity is not null)
                await answered.CancelAsync();
            return identity;
        }));
        return new(Nodes, identities.FirstOrDefault(identity => identity is not null));
    }

    /// <returns>The answers to <c>/v0/cluster</c>, of the nodes that give one in time.</returns>
    public async Task<IReadOnlyList<NodeAnswer>> AskAllAsync() =>
        [.. (await Task.WhenAll(options.Nodes.Select(node => AskAsync(node, default)))).OfType<NodeAnswer>()];

    /// <returns>The nodes that neither answer nor refuse a connection, each with what happened instead.</returns>
    public async Task<IReadOnlyList<SilentNode>> FindSilentAsync(IEnumerable<Uri> nodes) =>
        [.. (await Task.WhenAll(nodes.Select(SilenceOfAsync))).OfType<SilentNode>()];

    public void Dispose() => _http.Dispose();

    private async Task<NodeAnswer?> AskAsync(Uri node, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{RingFingerprint.Show(node)}/v0/cluster?brief=1");
        request.Headers.Authorization = new Credential(options).For(node);
        try
        {
            using var answer = await _http.SendAsync(request, cancellation);
            var report = answer.IsSuccessStatusCode
                ? JsonSerializer.Deserialize<Report>(
                    await answer.Content.ReadAsByteArrayAsync(cancellation), JsonSerializerOptions.Web)
                : null;
            var identity = report?.Ring?.Identity;
            var named = answer.Headers.TryGetValues(RingIdentity.Header, out var names) ? names.First() : null;
            return new(node, answer.StatusCode, identity, answer.Headers.Date)
            {
                Ring = identity ?? (named == RingIdentity.Unnamed ? null : named),
                IsUnnamed = identity is null && named == RingIdentity.Unnamed,
                Unreached = [.. (report?.Members ?? []).Where(one => !one.IsReachable).Select(one => one.Address)],
            };
        }
        catch (Exception e) when (IsNoAnswer(e) || e is JsonException)
        {
            // The URLs then stand for the ring. If it is out of reach, the command itself says so.
            return null;
        }
    }

    /// <summary>The URL comes from a state file, so it gets no API key.</summary>
    private async Task<SilentNode?> SilenceOfAsync(Uri node)
    {
        var route = OutgoingProxy.Mention(node);
        try
        {
            using var answer = await _http.GetAsync($"{RingFingerprint.Show(node)}/health/live");
            return (int)answer.StatusCode < 500 ? null : new(node, $"status {(int)answer.StatusCode}{route}");
        }
        catch (Exception e) when (IsNoAnswer(e))
        {
            return e.GetBaseException() switch
            {
                // A proxy that refuses the connection says nothing about the node.
                SocketException { SocketErrorCode: SocketError.ConnectionRefused } when route == "" => null,
                _ when e is OperationCanceledException =>
                    new(node, $"no answer in {_http.Timeout.TotalSeconds:0.#} s{route}"),
                var cause => new(node, OutgoingProxy.WithoutPassword(cause.Message).TrimEnd('.') + route),
            };
        }
    }

    private static bool IsNoAnswer(Exception e) =>
        e is HttpRequestException or OperationCanceledException or SocketException;

    private sealed record Report(RingReport? Ring, MemberReport[]? Members);

    private sealed record MemberReport(string Address, bool IsReachable);

    private sealed record RingReport(string? Identity);
}

/// <param name="Identity">Null if the node has refused, or its ring has none yet.</param>
/// <param name="Date">The node's wall clock, rounded down to a second. A refusal has it too.</param>
internal sealed record NodeAnswer(Uri Node, HttpStatusCode Status, string? Identity, DateTimeOffset? Date)
{
    /// <summary>The <see cref="Identity"/>, which the nodes of later releases tell even when they refuse.</summary>
    public string? Ring { get; init; }

    /// <summary>The node says that its ring has no identity yet.</summary>
    public bool IsUnnamed { get; init; }

    /// <summary>The members that the node cannot reach; none if it has refused.</summary>
    public IReadOnlyList<string> Unreached { get; init; } = [];
}

internal sealed record SilentNode(Uri Node, string Reason);
