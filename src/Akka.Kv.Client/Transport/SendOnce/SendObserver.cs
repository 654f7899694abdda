using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Transport.SendOnce;

/// <summary>
/// Does the job of <see cref="WriteGuard"/> in a caller's <see cref="HttpClient"/>, to which no handler can be added.
/// <see cref="SocketsHttpHandler"/> announces each request before sending it, and fails it if an observer throws.
/// </summary>
internal sealed class SendObserver : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    // Unlike HttpRequestOut.Start, this event needs no Activity, so listening changes no trace.
    private const string Sending = "System.Net.Http.Request";

    private static readonly Lazy<IDisposable> Subscription =
        new(() => DiagnosticListener.AllListeners.Subscribe(new SendObserver()));

    /// <summary>Lasts as long as the process, since a handler may send its copy after the call has ended.</summary>
    public static void Start() => _ = Subscription.Value;

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "HttpHandlerDiagnosticListener")
            value.Subscribe(this, name => name == Sending && Exchange.Current?.Write is { NeedsCheckpoint: true });
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value.Key == Sending && RequestIn(value.Value) is { } request)
            Exchange.Current?.TicketOf(request)?.Pass(Checkpoint.Observer, request);
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "The runtime keeps its events' properties")]
    private static HttpRequestMessage? RequestIn(object? payload) =>
        payload?.GetType().GetProperty("Request")?.GetValue(payload) as HttpRequestMessage;
}
