using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Threading.Tasks.Sources;

namespace KvPlatform.Loops;

/// <summary>
/// A socket's stream whose reads wait in a <see cref="Loop"/>'s poller, and go on on that loop. Each read takes one
/// system call, and beyond <see cref="BytesInTurn"/> each waits for the loop's next turn, so no socket can keep the
/// loop. Writes are .NET's, which sends at once while the kernel has room. Without a poller it is a plain stream. Use
/// only its asynchronous methods.
/// </summary>
/// <remarks>
/// It never lets .NET wait for input. That would add the socket to .NET's poller for good, whose thread then wakes for
/// every packet.
/// </remarks>
internal sealed class LoopStream : NetworkStream, IValueTaskSource, IThreadPoolWorkItem
{
    private readonly Loop? _loop;
    private readonly long? _id;
    private readonly string _name;
    private readonly Lock _lock = new();
    private ManualResetValueTaskSourceCore<bool> _turn;

    /// <summary>A receive may find something. The poller reports each arrival only once.</summary>
    private volatile bool _mayHaveInput;

    /// <summary>The other side has closed or half-closed, so no receive has to wait any more.</summary>
    private volatile bool _hasEnded;

    private volatile bool _isDetached;
    private bool _isWaiting;

    /// <summary>The reader has waited since its last receive. An empty read thus does not cost a second turn.</summary>
    private bool _hasTurn;

    private long _leftInTurn;

    /// <param name="socket">Connected. The stream owns it.</param>
    public LoopStream(Socket socket, Loop? loop)
        : base(socket, ownsSocket: true)
    {
        _loop = loop;
        _name = $"the connection with {socket.RemoteEndPoint}";
        socket.Blocking = false;
        _id = loop?.Poller?.TryAdd(this);
        if (_id is null)
            _isDetached = true;
    }

    /// <summary>
    /// While it is set, the loop only notices input, and the reads go on in the pool. That is for work that takes long,
    /// and is how a connection begins: with its TLS handshake.
    /// </summary>
    public bool IsInPool
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = true;

    /// <summary>Reads follow each other in one turn until they have got this much. 0 = one read in each turn.</summary>
    public int BytesInTurn { get; init; }

    /// <summary>An empty read waits for input, but may also end without any.</summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        ReceiveAsync(buffer, SocketFlags.None, cancellationToken);

    /// <summary>A read that leaves its bytes in the socket.</summary>
    public ValueTask<int> PeekAsync(Memory<byte> buffer, CancellationToken cancellation) =>
        ReceiveAsync(buffer, SocketFlags.Peek, cancellation);

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override string ToString() => _name;

    void IThreadPoolWorkItem.Execute() => _turn.SetResult(true);

    void IValueTaskSource.GetResult(short token) => _turn.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource.GetStatus(short token) => _turn.GetStatus(token);

    void IValueTaskSource.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _turn.OnCompleted(continuation, state, token, flags);

    /// <summary>Wakes the reader, but never runs it. A false alarm costs one receive.</summary>
    internal void OnInput(bool hasEnded)
    {
        lock (_lock)
        {
            if (hasEnded)
                _hasEnded = true;
            _mayHaveInput = true;
            if (!_isWaiting)
                return;
            _isWaiting = false;
        }

        if (IsInPool || _isDetached)
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        else
            _loop!.Post(this);
    }

    /// <summary>Makes it a plain stream, also for the read that is waiting.</summary>
    internal void Detach()
    {
        _isDetached = true;
        OnInput(hasEnded: true);
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        if (!disposing || _id is not { } id)
            return;
        _loop!.Poller!.Remove(id);
        Detach();
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<int> ReceiveAsync(
        Memory<byte> buffer, SocketFlags flags, CancellationToken cancellationToken)
    {
        while (!_isDetached)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!_hasTurn)
            {
                var cancel = cancellationToken.UnsafeRegister(static self => ((LoopStream)self!).OnInput(false), this);
                await WaitAsync().ConfigureAwait(false);
                cancel.Unregister();
                _hasTurn = true;
            }
            else if (buffer.IsEmpty)
            {
                return 0;
            }
            else if (TryReceive(buffer.Span, flags) is { } count)
            {
                return count;
            }
        }

        return flags == SocketFlags.None
            ? await base.ReadAsync(buffer, cancellationToken).ConfigureAwait(false)
            : await Socket.ReceiveAsync(buffer, flags, cancellationToken).ConfigureAwait(false);
    }

    private ValueTask WaitAsync()
    {
        if (_leftInTurn > 0 && _mayHaveInput && !IsInPool && _loop!.IsOwnThread)
            return default;
        _leftInTurn = BytesInTurn;
        _turn.Reset();
        var turn = new ValueTask(this, _turn.Version);
        lock (_lock)
        {
            _isWaiting = !_mayHaveInput && !_hasEnded;
            if (_isWaiting)
                return turn;
        }

        if (!IsInPool)
            _loop!.PostForNextTurn(this);
        else if (Loop.Current is not null)
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        else
            return default;
        return turn;
    }

    /// <returns>Null if nothing has arrived.</returns>
    private int? TryReceive(Span<byte> buffer, SocketFlags flags)
    {
        _hasTurn = false;
        // Before the receive, so that input which arrives after it is not forgotten.
        Interlocked.Exchange(ref _mayHaveInput, false);
        var count = Socket.Receive(buffer, flags, out var error);
        if (error == SocketError.WouldBlock)
            return null;
        if (error != SocketError.Success)
        {
            var cause = new SocketException((int)error);
            throw new IOException($"cannot read from {_name}: {cause.Message}", cause);
        }

        _leftInTurn -= count;
        // A shorter read has emptied the socket.
        if (count == buffer.Length || flags == SocketFlags.Peek)
            _mayHaveInput = true;
        return count;
    }
}
