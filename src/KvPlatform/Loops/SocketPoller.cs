using System.Collections.Concurrent;
using Microsoft.Win32.SafeHandles;

namespace KvPlatform.Loops;

/// <summary>
/// Linux's <c>epoll(7)</c> for the sockets of one <see cref="Loop"/>, and an <c>eventfd(2)</c> that ends its wait. Both
/// are edge-triggered. Only the loop calls <see cref="Poll"/>; the rest is thread-safe.
/// </summary>
internal sealed class SocketPoller : IDisposable
{
    private const int MaxEvents = 256;
    private const long BellId = 0;

    private const int CloseOnExec = 0x80000;
    private const int NonBlocking = 0x800;
    private const int ControlAdd = 1;
    private const int Interrupted = 4;
    private const uint Input = 0x1;
    private const uint Error = 0x8;
    private const uint HungUp = 0x10;
    private const uint InputEnded = 0x2000;
    private const uint EdgeTriggered = 0x80000000;

    /// <summary>Only on x86 does the id of an <c>epoll_event</c> follow its 32 flags without padding.</summary>
    private static readonly int IdOffset =
        RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.X86 ? 4 : 8;

    private static readonly int EventSize = IdOffset + sizeof(long);

    private readonly SafeFileHandle _epoll;
    private readonly SafeFileHandle _bell;
    private readonly byte[] _events = GC.AllocateArray<byte>(MaxEvents * EventSize, pinned: true);

    /// <summary>By an id that is never reused, unlike a descriptor.</summary>
    private readonly ConcurrentDictionary<long, LoopStream> _streams = new();

    private long _lastId = BellId;

    private SocketPoller(SafeFileHandle epoll, SafeFileHandle bell) => (_epoll, _bell) = (epoll, bell);

    /// <returns>Null on other systems, and if the kernel refuses. .NET then polls the sockets.</returns>
    public static SocketPoller? TryCreate()
    {
        if (!OperatingSystem.IsLinux())
            return null;
        var poller = new SocketPoller(
            new(EpollCreate(CloseOnExec), ownsHandle: true), new(EventFd(0, CloseOnExec | NonBlocking), true));
        if (!poller._epoll.IsInvalid && !poller._bell.IsInvalid && poller.TryWatch(poller._bell, BellId))
            return poller;
        poller.Dispose();
        return null;
    }

    /// <returns>The id for <see cref="Remove"/>; null if the poller has ended, or the kernel refuses.</returns>
    public long? TryAdd(LoopStream stream)
    {
        var id = Interlocked.Increment(ref _lastId);
        // First, so that neither an event nor Dispose can miss the stream.
        _streams[id] = stream;
        if (TryWatch(stream.Socket.SafeHandle, id))
            return id;
        Remove(id);
        return null;
    }

    /// <summary>The kernel forgets a socket by itself when that is closed.</summary>
    public void Remove(long id) => _streams.TryRemove(id, out _);

    /// <summary>Waits for input or for <see cref="Wake"/>, and tells the streams that have some.</summary>
    /// <param name="timeout">In milliseconds; -1 = none.</param>
    public void Poll(int timeout)
    {
        var count = EpollWait(_epoll, ref _events[0], MaxEvents, timeout);
        if (count < 0 && Marshal.GetLastPInvokeError() is not Interrupted and var error)
            throw new IOException($"cannot poll the sockets: {Marshal.GetPInvokeErrorMessage(error)}");
        for (var i = 0; i < count; i++)
        {
            var one = _events.AsSpan(i * EventSize, EventSize);
            if (_streams.TryGetValue(MemoryMarshal.Read<long>(one[IdOffset..]), out var stream))
                stream.OnInput(hasEnded: (MemoryMarshal.Read<uint>(one) & (InputEnded | HungUp | Error)) != 0);
        }
    }

    public void Wake()
    {
        try
        {
            // Each write is an edge, so the counter is never read. Only its overflow at 2^64 could fail the write.
            var one = 1L;
            _ = Write(_bell, ref one, sizeof(long));
        }
        catch (ObjectDisposedException)
        {
            // The loop has woken for another reason, and has ended since.
        }
    }

    /// <summary>Leaves the streams that are still open to .NET.</summary>
    public void Dispose()
    {
        _epoll.Dispose();
        _bell.Dispose();
        foreach (var stream in _streams.Values)
            stream.Detach();
    }

    [DllImport("libc", EntryPoint = "epoll_create1")]
    private static extern int EpollCreate(int flags);

    [DllImport("libc", EntryPoint = "epoll_ctl")]
    private static extern int EpollControl(SafeHandle epoll, int operation, SafeHandle file, ref byte wanted);

    [DllImport("libc", EntryPoint = "epoll_wait", SetLastError = true)]
    private static extern int EpollWait(SafeHandle epoll, ref byte events, int count, int timeout);

    [DllImport("libc", EntryPoint = "eventfd")]
    private static extern int EventFd(uint value, int flags);

    [DllImport("libc", EntryPoint = "write")]
    private static extern nint Write(SafeHandle file, ref long value, nint size);

    private bool TryWatch(SafeHandle file, long id)
    {
        Span<byte> wanted = stackalloc byte[EventSize];
        MemoryMarshal.Write(wanted, Input | InputEnded | EdgeTriggered);
        MemoryMarshal.Write(wanted[IdOffset..], id);
        try
        {
            return EpollControl(_epoll, ControlAdd, file, ref wanted[0]) == 0;
        }
        catch (ObjectDisposedException)
        {
            return false;
        }
    }
}
