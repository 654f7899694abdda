namespace Akka.Kv.Client.Transport.SendOnce;

/// <summary>
/// The body of a write, which can be sent only once. So no handler below the client can repeat the write: not a
/// resilience handler, nor <see cref="SocketsHttpHandler"/>, which resends a request without content when its
/// connection closes. HTTP/1.1's headers are flushed with the body, so a body that was never taken proves that no node
/// has the request.
/// </summary>
internal sealed class SingleUseContent(ReadOnlyMemory<byte> bytes, WriteTicket ticket, HttpRequestMessage request)
    : HttpContent
{
    /// <summary>A handler has read it into memory, as for a log.</summary>
    public bool IsCopied { get; private set; }

    /// <summary>An unknown kind counts as the connection, which fails the write instead of repeating it.</summary>
    public static bool IsBuffer(Stream stream) =>
        stream is MemoryStream || stream.GetType().DeclaringType == typeof(HttpContent);

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override Task SerializeToStreamAsync(
        Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        if (IsBuffer(stream))
            Retire();
        else
            ticket.Use();
        return stream.WriteAsync(bytes, cancellationToken).AsTask();
    }

    protected override bool TryComputeLength(out long length)
    {
        ticket.NoteMeasuring();
        length = bytes.Length;
        return true;
    }

    /// <summary>A buffered content is sent from its buffer, any number of times. So a fresh one replaces it.</summary>
    private void Retire()
    {
        IsCopied = true;
        ticket.NoteCopy();
        if (request.Content != this)
            return;
        request.Content = new SingleUseContent(bytes, ticket, request);
        foreach (var (name, values) in Headers.NonValidated)
            request.Content.Headers.TryAddWithoutValidation(name, values);
    }
}
