using System.Net;

namespace Akka.Kv.Client.Transport;

/// <summary>
/// The body of a write, which can be sent only once. So no handler below the client can repeat the write: not a
/// resilience handler, nor <see cref="SocketsHttpHandler"/>, which resends a request without content when its
/// connection closes. HTTP/1.1's headers are flushed with the body, so a body that was never taken proves that no node
/// has the request.
/// </summary>
internal sealed class SingleUseContent(ReadOnlyMemory<byte> bytes) : HttpContent
{
    private int _isTaken;

    /// <returns>True if the body was not sent. Then it never will be.</returns>
    public bool TryWithdraw() => Interlocked.Exchange(ref _isTaken, 1) == 0;

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override Task SerializeToStreamAsync(
        Stream stream, TransportContext? context, CancellationToken cancellationToken) => TryWithdraw()
        ? stream.WriteAsync(bytes, cancellationToken).AsTask()
        : throw new InvalidOperationException("A handler tried to repeat a write, which could apply it twice");

    protected override bool TryComputeLength(out long length)
    {
        length = bytes.Length;
        return true;
    }
}
