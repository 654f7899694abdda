using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Text.Json;

namespace Akka.Kv.Client.Transport;

/// <summary>Sends one request to one node, once, and says what became of it.</summary>
internal sealed class HttpSender(Func<HttpClient> clients, string? apiKey, TimeProvider time)
{
    private readonly AuthenticationHeaderValue? _authorization =
        string.IsNullOrEmpty(apiKey) ? null : new("Bearer", apiKey);

    /// <param name="read">Throws <see cref="InvalidDataException"/> or <see cref="JsonException"/> on nonsense.</param>
    public async Task<Attempt<T>> SendAsync<T>(
        Node node, Request request, Func<Answer, T> read, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var timer = new CancellationTokenSource(timeout, time);
        using var link = cancellationToken.UnsafeRegister(source => ((CancellationTokenSource)source!).Cancel(), timer);
        using var message = MessageFor(node, request);
        var content = (SingleUseContent?)message.Content;
        var http = clients();
        HttpResponseMessage? response = null;
        try
        {
            response = await http.SendAsync(message, HttpCompletionOption.ResponseHeadersRead, timer.Token)
                .ConfigureAwait(false);
            var streams = request.IsStream && response.IsSuccessStatusCode;
            var body = streams ? [] : await response.Content.ReadAsByteArrayAsync(timer.Token).ConfigureAwait(false);
            if (FailureOf(node, response, body) is { } failure)
                return new(default!, failure);
            var value = read(new(node, response, body));
            response = streams ? null : response;
            return new(value, null);
        }
        catch (Exception e) when (e is InvalidDataException or JsonException)
        {
            var text = $"{node} answered, but not as an Akka.Kv node does: {e.Message.TrimEnd('.')}.";
            return new(default!, new(FailureKind.Unknown, text) { Status = response?.StatusCode, Cause = e });
        }
        // Any type: the handlers of an IHttpClientFactory throw their own.
        catch (Exception e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var wroteNothing = content?.TryWithdraw() != false;
            return new(default!, FailureOf(node, e, wroteNothing, timer.IsCancellationRequested ? timeout : null));
        }
        finally
        {
            response?.Dispose();
        }
    }

    private static Failure? FailureOf(Node node, HttpResponseMessage response, byte[] body)
    {
        if (response.IsSuccessStatusCode || response.StatusCode == HttpStatusCode.NotModified)
            return null;
        var problem = Problem.Parse(body);
        if (problem?.Name is "not-found" or "precondition-failed")
            return null;
        var retry = response.Headers.RetryAfter;
        return Failure.OfAnswer(node, response.StatusCode, problem) with
        {
            RetryAfter = retry?.Delta ?? retry?.Date - response.Headers.Date,
        };
    }

    private static Failure FailureOf(Node node, Exception cause, bool wroteNothing, TimeSpan? timeout)
    {
        var kind = wroteNothing ? FailureKind.NotApplied : FailureKind.Unknown;
        var reason = cause.GetBaseException().Message.TrimEnd('.');
        Failure failure = cause switch
        {
            _ when timeout is { TotalSeconds: var seconds } => new(
                kind, string.Create(CultureInfo.InvariantCulture, $"{node} did not answer within {seconds:0.###} s.")),
            HttpRequestException { InnerException: AuthenticationException } when wroteNothing => new(
                FailureKind.Untrusted,
                $"TLS with {node} failed: {reason}. Check the URL and the certificate authority."),
            _ => new(kind, $"The request to {node} failed: {reason}."),
        };
        return failure with { Cause = cause };
    }

    private HttpRequestMessage MessageFor(Node node, Request request)
    {
        var message = new HttpRequestMessage(request.Method, node.Resolve(request.Target));
        message.Headers.Authorization = _authorization;
        if (request.Body is { } body)
        {
            message.Content = new SingleUseContent(body);
            message.Content.Headers.ContentType = request.IsJson ? new("application/json") : null;
        }

        if (request.Condition is { } condition)
        {
            message.Headers.TryAddWithoutValidation(
                condition.NeedsValue ? "If-Match" : "If-None-Match",
                condition.Expected is { } version ? $"\"{version}\"" : "*");
        }

        if (request.LastEventId is { Length: > 0 } id)
            message.Headers.TryAddWithoutValidation("Last-Event-ID", id);
        if (request.NotAfter is { } expiry)
            message.Headers.TryAddWithoutValidation("Kv-Not-After", expiry.ToString(CultureInfo.InvariantCulture));
        return message;
    }
}
