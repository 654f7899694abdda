namespace Akka.Kv.Client.Transport.SendOnce;

/// <summary>
/// The permission to send a write once, and what has become of it. <see cref="SingleUseContent"/> enforces it under any
/// <see cref="HttpClient"/>; each <see cref="Checkpoint"/> also stops copies of the body.
/// </summary>
/// <param name="isEmpty">The body has no bytes, so the headers alone make the write.</param>
internal sealed class WriteTicket(bool isEmpty)
{
    private int _isUsed;
    private int _passed;
    private volatile bool _isCopied;
    private volatile bool _hasOriginalPassed;
    private volatile bool _hasMetClosedConnection;
    private volatile bool _hasMetOpenConnection;

    /// <summary>A handler could send the write without its <see cref="SingleUseContent"/>.</summary>
    public bool NeedsCheckpoint => _isCopied || isEmpty;

    /// <exception cref="InvalidOperationException">The body has been sent or withdrawn.</exception>
    public void Use() => Once(ref _isUsed, 1);

    /// <exception cref="InvalidOperationException">The write has been sent, or has passed there.</exception>
    public void Pass(Checkpoint checkpoint, HttpRequestMessage request)
    {
        // The original may have left before any copy made the observer listen.
        if (Volatile.Read(ref _isUsed) != 0)
            throw Repeat();
        Once(ref _passed, (int)checkpoint);
        if (isEmpty)
            TieHeadersToBody(request);
        _hasOriginalPassed = IsOriginal(request.Content);
    }

    /// <summary>A handler has read the body, and could send it without this ticket.</summary>
    public void NoteCopy() => _isCopied = true;

    /// <summary>Bytes were about to be written to a connection.</summary>
    public void NoteConnection(bool isOpen)
    {
        _hasMetOpenConnection |= isOpen;
        _hasMetClosedConnection |= !isOpen;
    }

    /// <returns>True if the write was not sent. Then it never will be.</returns>
    public bool TryWithdraw()
    {
        var isUnsent = Interlocked.Exchange(ref _isUsed, 1) == 0 || (_hasMetClosedConnection && !_hasMetOpenConnection);
        return isUnsent && (!_isCopied || _hasOriginalPassed);
    }

    /// <summary>Whether this may answer a repeat, so that a rejection says nothing of the write.</summary>
    public bool MayAnswerRepeat(HttpResponseMessage response) => _isCopied && Volatile.Read(ref _passed) == 0
        && response.RequestMessage?.Content is { } sent && !IsOriginal(sent);

    /// <summary>
    /// A handler may drop or replace an empty body without reading it, and <c>Expect: 100-continue</c> sends the
    /// headers ahead. Either way the write would seem unsent, to this ticket and to <see cref="SocketsHttpHandler"/>.
    /// </summary>
    private void TieHeadersToBody(HttpRequestMessage request)
    {
        request.Headers.ExpectContinue = false;
        request.Content ??= new SingleUseContent(ReadOnlyMemory<byte>.Empty, this, request);
        if (!IsOriginal(request.Content))
            NoteCopy();
    }

    private static bool IsOriginal(HttpContent? content) => content is SingleUseContent { IsCopied: false };

    private static void Once(ref int flags, int flag)
    {
        if ((Interlocked.Or(ref flags, flag) & flag) != 0)
            throw Repeat();
    }

    private static InvalidOperationException Repeat() =>
        new("A handler tried to repeat a write, which could apply it twice");
}

/// <summary>A place below the application's handlers. A write passes both, one or none.</summary>
[Flags]
internal enum Checkpoint
{
    /// <summary><see cref="WriteGuard"/>.</summary>
    Guard = 1,

    /// <summary><see cref="SendObserver"/>.</summary>
    Observer = 2,
}
