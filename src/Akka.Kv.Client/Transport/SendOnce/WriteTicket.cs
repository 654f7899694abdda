namespace Akka.Kv.Client.Transport.SendOnce;

/// <summary>
/// The permission to send a write once, and what has become of it. <see cref="SingleUseContent"/> enforces it under any
/// <see cref="HttpClient"/>; each <see cref="Checkpoint"/> also stops copies of the body.
/// </summary>
/// <param name="isEmpty">The body has no bytes, so the headers alone make the write.</param>
internal sealed class WriteTicket(bool isEmpty)
{
    private const int OriginalTaken = 1;
    private const int CopyTaken = 2;
    private const int Withdrawn = 4;

    private int _uses;
    private int _passed;
    private volatile bool _isCopied;
    private volatile bool _isMeasured;
    private volatile bool _isBelowGuard;
    private volatile bool _mayBeSentUnseenBelowGuard;
    private volatile bool _hasMetClosedConnection;
    private volatile bool _hasMetOpenConnection;

    /// <summary>A handler could send the write without its <see cref="SingleUseContent"/>.</summary>
    public bool NeedsCheckpoint => _isCopied || isEmpty;

    /// <summary>A copy that has passed no checkpoint may have left by any way, or may yet do so.</summary>
    private bool MayBeSentUnseen => (Checkpoint)Volatile.Read(ref _passed) switch
    {
        Checkpoint.None => _isCopied,
        Checkpoint.Guard => _mayBeSentUnseenBelowGuard,
        _ => false,
    };

    /// <exception cref="InvalidOperationException">The body has been sent or withdrawn.</exception>
    public void Use() => Mark(ref _uses, OriginalTaken, unless: OriginalTaken | Withdrawn);

    /// <summary>Apart from <see cref="Use"/>, since a handler's body may read the original as it is sent.</summary>
    /// <exception cref="InvalidOperationException">The write has been withdrawn.</exception>
    public void UseCopy() => Mark(ref _uses, CopyTaken, unless: Withdrawn);

    /// <exception cref="InvalidOperationException">The write has been sent, or has passed there.</exception>
    public void Pass(Checkpoint checkpoint, HttpRequestMessage request)
    {
        // The original may have left before any copy made the observer listen.
        if (Volatile.Read(ref _uses) != 0)
            throw Repeat();
        Mark(ref _passed, (int)checkpoint, unless: (int)checkpoint);
        if (NeedsCheckpoint)
            Watch(request);
    }

    /// <param name="isSenderKnown">It is .NET's own. Another may send a request without taking its empty body.</param>
    /// <exception cref="InvalidOperationException">The write has been sent, or has passed the guard.</exception>
    public void EnterGuard(HttpRequestMessage request, bool isSenderKnown)
    {
        if (isEmpty && !isSenderKnown)
            _mayBeSentUnseenBelowGuard = true;
        Pass(Checkpoint.Guard, request);
        _isBelowGuard = true;
    }

    public void LeaveGuard() => _isBelowGuard = false;

    /// <summary>A handler has read the body, and could send it without this ticket.</summary>
    public void NoteCopy()
    {
        _isCopied = true;
        if (_isBelowGuard)
            _mayBeSentUnseenBelowGuard = true;
        SendObserver.Start();
    }

    /// <summary>The body's length was asked for, as it is before any request is sent.</summary>
    public void NoteMeasuring() => _isMeasured = true;

    /// <summary>Bytes were about to be written to a connection.</summary>
    public void NoteConnection(bool isOpen)
    {
        _hasMetOpenConnection |= isOpen;
        _hasMetClosedConnection |= !isOpen;
    }

    /// <returns>True if the write was not sent. Then it never will be.</returns>
    public bool TryWithdraw()
    {
        var isUntaken = (Interlocked.Or(ref _uses, Withdrawn) & (OriginalTaken | CopyTaken)) == 0;
        return (isUntaken || (_hasMetClosedConnection && !_hasMetOpenConnection)) && !MayBeSentUnseen;
    }

    /// <summary>Like <see cref="TryWithdraw"/>, but spares a write that was taken, or may be sent unseen.</summary>
    public bool TryWithdrawUntaken() =>
        !MayBeSentUnseen && Interlocked.CompareExchange(ref _uses, Withdrawn, 0) == 0 && !MayBeSentUnseen;

    /// <summary>For an answer that a handler may have made up, or a proxy given in place of 100 Continue.</summary>
    /// <returns>True if the write was not sent. Then it never will be.</returns>
    public bool TryWithdrawDespite(HttpResponseMessage response)
    {
        // Without a body to withhold, only a request that no sender has looked at is certain to have stayed here.
        var isUntouched = !_isMeasured && Volatile.Read(ref _passed) == 0
            && (response.RequestMessage is not { } answered || IsOriginal(answered.Content));
        return (!isEmpty || isUntouched) && TryWithdraw();
    }

    /// <summary>Whether this may answer a repeat, so that a rejection says nothing of the write.</summary>
    public bool MayAnswerRepeat(HttpResponseMessage response) => _isCopied && Volatile.Read(ref _passed) == 0
        && response.RequestMessage?.Content is { } sent && !IsOriginal(sent);

    /// <summary>
    /// Sees to it that the write cannot leave unnoticed. A handler may drop or replace an empty body without reading
    /// it, and <c>Expect: 100-continue</c> sends the headers ahead. Either way the write would seem unsent, to this
    /// ticket and to <see cref="SocketsHttpHandler"/>.
    /// </summary>
    private void Watch(HttpRequestMessage request)
    {
        if (isEmpty || request.Content is null)
            request.Headers.ExpectContinue = false;
        var content = request.Content ?? new SingleUseContent(ReadOnlyMemory<byte>.Empty, this, request);
        var isWatched = IsOriginal(content) || content is WatchedContent { IsCopied: false };
        request.Content = isWatched ? content : new WatchedContent(content, this);
    }

    private static bool IsOriginal(HttpContent? content) => content is SingleUseContent { IsCopied: false };

    private static void Mark(ref int flags, int flag, int unless)
    {
        if ((Interlocked.Or(ref flags, flag) & unless) != 0)
            throw Repeat();
    }

    private static InvalidOperationException Repeat() =>
        new("A handler tried to repeat a write, which could apply it twice");
}

/// <summary>A place below the application's handlers. A write passes both, one or none.</summary>
[Flags]
internal enum Checkpoint
{
    None = 0,

    /// <summary><see cref="WriteGuard"/>.</summary>
    Guard = 1,

    /// <summary><see cref="SendObserver"/>.</summary>
    Observer = 2,
}
