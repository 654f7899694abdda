namespace Akka.Kv.Client.Transport;

/// <summary>
/// The permission to send a write once, and what has become of it. <see cref="SingleUseContent"/> enforces it under any
/// <see cref="HttpClient"/>; <see cref="WriteGuard"/> also stops copies of the body.
/// </summary>
internal sealed class WriteTicket
{
    private int _isUsed;
    private int _hasPassedGuard;
    private volatile bool _isCopied;
    private volatile bool _isOriginalAtGuard;
    private volatile bool _hasMetClosedConnection;
    private volatile bool _hasMetOpenConnection;

    /// <exception cref="InvalidOperationException">The body has been sent or withdrawn.</exception>
    public void Use() => Once(ref _isUsed);

    /// <exception cref="InvalidOperationException">The write has passed before.</exception>
    public void PassGuard(HttpContent? content)
    {
        Once(ref _hasPassedGuard);
        _isOriginalAtGuard = IsOriginal(content);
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
        return isUnsent && (!_isCopied || _isOriginalAtGuard);
    }

    /// <summary>Whether this may answer a repeat, so that a rejection says nothing of the write.</summary>
    public bool MayAnswerRepeat(HttpResponseMessage response) => _isCopied && Volatile.Read(ref _hasPassedGuard) == 0
        && response.RequestMessage?.Content is { } sent && !IsOriginal(sent);

    private static bool IsOriginal(HttpContent? content) => content is SingleUseContent { IsCopied: false };

    private static void Once(ref int flag)
    {
        if (Interlocked.Exchange(ref flag, 1) != 0)
            throw new InvalidOperationException("A handler tried to repeat a write, which could apply it twice");
    }
}
