using System.Security.Authentication;
using Akka.Kv.Client.Transport.SendOnce;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>Sends one request to one node, once, and says what became of it.</summary>
internal sealed class HttpSender(Func<HttpClient> clients, Credential credential, RingIdentity identity, Clock clock)
{
    private readonly OpenConnections _connections = new();

    /// <summary>The handler is the client's own, so it is known which proxy a request takes.</summary>
    public bool KnowsProxy { get; init; }

    /// <param name="read">Throws <see cref="InvalidDataException"/> or <see cref="JsonException"/> on nonsense.</param>
    public async Task<Attempt<T>> SendAsync<T>(
        Node node, Request request, Func<Answer, T> read, AttemptLimit limit, CancellationToken cancellationToken)
    {
        using var timer = new AttemptTimer(limit, clock, cancellationToken);
        _connections.CloseExpired(timer.StartedAt);
        var write = request.Ticket ?? (request.Body is { } bytes ? new WriteTicket(bytes.IsEmpty) : null);
        var exchange = Exchange.Current = new(node, write, _connections);
        var http = clients();
        using var message = MessageFor(http, node, request, write);
        HttpResponseMessage? response = null;
        var isHandedOver = false;
        try
        {
            response = await http.SendAsync(message, HttpCompletionOption.ResponseHeadersRead, timer.Token)
                .ConfigureAwait(false);
            var streams = request.IsStream && response.IsSuccessStatusCode;
            var takeLine = request.TakeLine is not null && AnswerLines.AreIn(response) ? request.TakeLine : null;
            var isWhole = !streams && takeLine is null;
            var body = isWhole ? await AnswerBuffer.ReadAsync(response.Content, timer).ConfigureAwait(false) : [];
            var answer = new Answer(node, response, body) { MayBeOfRepeat = write?.MayAnswerRepeat(response) == true };
            if (AnswerCheck.FailureOf(request, answer, identity, clock.Now) is { } failure)
                return new(default!, NameProxy(node, Settle(credential.Explain(node.Url, failure), write, response)));
            if (takeLine is not null)
                await AnswerLines.ReadAsync(answer, takeLine, timer).ConfigureAwait(false);
            var value = read(answer);
            isHandedOver = streams;
            return new(value, null);
        }
        catch (Exception e) when (response is not null && e is (InvalidDataException or JsonException))
        {
            var text = $"{node} answered, but not as an Akka.Kv node does: {e.Message.TrimEnd('.')}.";
            var failure = new Failure(FailureKind.Unknown, text) { Status = response.StatusCode, Cause = e };
            return new(default!, NameProxy(node, Settle(failure, write, response)));
        }
        // Any type: the handlers of an IHttpClientFactory throw their own.
        catch (Exception e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (response is null)
                identity.Missed(node, clock.Now);
            return new(default!, NameProxy(node, GiveUp(node, request, write, timer, e)));
        }
        finally
        {
            if (!isHandedOver)
            {
                response?.Dispose();
                exchange.EndedAt = clock.Now;
            }
        }
    }

    /// <summary>An answer that is not a node's leaves the outcome open only if the write has left.</summary>
    private static Failure Settle(Failure failure, WriteTicket? write, HttpResponseMessage response) =>
        failure is { Kind: FailureKind.Unknown, ProblemType: null } && write?.TryWithdrawDespite(response) == true
            ? failure with { Kind = FailureKind.NotApplied, Text = $"{failure.Text} The write was not sent." }
            : failure;

    private static Failure FailureOf(Node node, Exception cause, bool wroteNothing, TimeSpan? timeout)
    {
        var kind = wroteNothing ? FailureKind.NotApplied : FailureKind.Unknown;
        var reason = OutgoingProxy.WithoutPassword(cause.GetBaseException().Message).TrimEnd('.', '"');
        Failure failure = cause switch
        {
            _ when timeout is { TotalSeconds: var seconds } => new(
                kind, string.Create(CultureInfo.InvariantCulture, $"{node} did not answer within {seconds:0.###} s.")),
            HttpRequestException { InnerException: AuthenticationException } when wroteNothing => new(
                FailureKind.Untrusted,
                $"TLS with {node} failed: {reason}. Check the URL and the CA."),
            _ => new(kind, $"The request to {node} failed: {reason}."),
        };
        return failure with { Cause = cause };
    }

    /// <summary>Withdraws the write of an attempt that has thrown, and distrusts a silent node's connections.</summary>
    private Failure GiveUp(Node node, Request request, WriteTicket? write, AttemptTimer timer, Exception cause)
    {
        if (timer.Token.IsCancellationRequested)
            _connections.CloseIdle(node, since: timer.StartedAt + request.Wait);
        var wroteNothing = write?.TryWithdraw() != false;
        return FailureOf(node, cause, wroteNothing, timer.Token.IsCancellationRequested ? timer.Allowed : null);
    }

    /// <summary>Any failure but a node's own problem document may be the proxy's doing.</summary>
    private Failure NameProxy(Node node, Failure failure)
    {
        if (!KnowsProxy || failure.ProblemType is not null || OutgoingProxy.Mention(node.Url) is not [_, ..] route)
            return failure;
        var advice = $"The request was sent{route}. To bypass the proxy, add {node.Url.Host} to no_proxy.";
        return failure with { Text = $"{failure.Text} {advice}" };
    }

    private HttpRequestMessage MessageFor(HttpClient http, Node node, Request request, WriteTicket? write)
    {
        var message = new HttpRequestMessage(request.Method, node.Resolve(request.Target));
        message.Headers.Authorization = credential.For(node.Url);
        // Some firewalls refuse a request without this header. The application's own comes first.
        if (!http.DefaultRequestHeaders.NonValidated.Contains("User-Agent"))
            message.Headers.TryAddWithoutValidation("User-Agent", "akka-kv-dotnet");
        if (identity.Name is { } ring)
            message.Headers.TryAddWithoutValidation(RingIdentity.Header, ring);
        // So that a balancer chooses anew.
        if (identity.HasSuccessor)
            message.Headers.ConnectionClose = true;
        if (request.Body is { } body)
        {
            message.Content = new SingleUseContent(body, write!, message);
            message.Content.Headers.ContentType = request.IsJson ? new("application/json") : null;
        }

        if (request.Condition is { } condition)
        {
            message.Headers.TryAddWithoutValidation(
                condition.NeedsValue ? "If-Match" : "If-None-Match",
                condition.Expected is { } version ? $"\"{version}\"" : "*");
        }

        if (request.TakeLine is not null)
            message.Headers.TryAddWithoutValidation("Accept", AnswerLines.MediaType);
        if (request.IfMatch is { } window)
            message.Headers.TryAddWithoutValidation("If-Match", window);
        if (request.LastEventId is { Length: > 0 } id)
            message.Headers.TryAddWithoutValidation("Last-Event-ID", id);
        if (request.IsStrict)
            message.Headers.TryAddWithoutValidation("Prefer", "handling=strict");
        if (request.NotAfter is { } expiry)
            message.Headers.TryAddWithoutValidation("Kv-Not-After", expiry.ToString(CultureInfo.InvariantCulture));
        return message;
    }
}
