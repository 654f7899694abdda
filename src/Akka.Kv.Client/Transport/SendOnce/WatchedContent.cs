namespace Akka.Kv.Client.Transport.SendOnce;

/// <summary>Tells the ticket when a body is sent that a handler has put in place of the original.</summary>
internal sealed class WatchedContent : HttpContent
{
    private readonly HttpContent _inner;
    private readonly WriteTicket _ticket;

    public WatchedContent(HttpContent inner, WriteTicket ticket)
    {
        _inner = inner;
        _ticket = ticket;
        foreach (var (name, values) in inner.Headers.NonValidated)
            Headers.TryAddWithoutValidation(name, values);
    }

    /// <summary>It was read into memory, from where it could be sent unnoticed.</summary>
    public bool IsCopied { get; private set; }

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override Task SerializeToStreamAsync(
        Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        if (SingleUseContent.IsBuffer(stream))
        {
            IsCopied = true;
            _ticket.NoteCopy();
        }
        else
        {
            _ticket.UseCopy();
        }

        return _inner.CopyToAsync(stream, context, cancellationToken);
    }

    protected override bool TryComputeLength(out long length)
    {
        length = _inner.Headers.ContentLength ?? -1;
        return length >= 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            _inner.Dispose();
        base.Dispose(disposing);
    }
}
