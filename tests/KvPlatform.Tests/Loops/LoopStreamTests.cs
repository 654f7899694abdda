using System.Net;
using System.Net.Sockets;
using KvPlatform.Loops;
using KvTesting.Platform;

namespace KvPlatform.Tests.Loops;

[OnlyOn(Systems.Linux)]
public sealed class LoopStreamTests : IDisposable
{
    private readonly Loop _loop = new("test", readsSockets: true);
    private readonly Socket _client = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly LoopStream _stream;

    public LoopStreamTests()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _client.Connect(listener.LocalEndpoint);
        _stream = new LoopStream(listener.AcceptSocket(), _loop) { IsInPool = false };
    }

    public void Dispose()
    {
        _stream.Dispose();
        _client.Dispose();
        _loop.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_read_goes_on_on_the_loop_unless_the_stream_is_in_the_pool(bool isInPool)
    {
        _stream.IsInPool = isInPool;
        var read = ReadAsync();

        _client.Send([7]);

        Assert.Equal((1, isInPool ? null : _loop), await read);
    }

    [Fact]
    public async Task A_socket_with_more_input_waits_for_the_loops_other_work()
    {
        _client.Send(new byte[3]);
        await ReadAsync();

        var read = await Work.On(_loop, () =>
        {
            var next = ReadAsync();
            return (Next: next, WasAtOnce: next.IsCompleted);
        });

        Assert.False(read.WasAtOnce);
        Assert.Equal(1, (await read.Next).Count);
    }

    [Fact]
    public async Task A_stream_may_read_several_times_in_a_turn_but_only_up_to_its_limit()
    {
        using var stream = new LoopStream(_client, _loop) { IsInPool = false, BytesInTurn = 3 };
        var buffer = new byte[1];
        var wasAtOnce = new List<bool>();

        await await Work.On(_loop, async () =>
        {
            _stream.Socket.Send(new byte[7]);
            for (var i = 0; i < 7; i++)
            {
                var read = stream.ReadAsync(buffer).AsTask();
                wasAtOnce.Add(read.IsCompleted);
                await read.WaitAsync(Eventually.Patience).ConfigureAwait(false);
            }
        });

        Assert.Equal([false, true, true, false, true, true, false], wasAtOnce);
    }

    [Fact]
    public async Task A_peek_waits_in_the_loops_poller_and_leaves_the_input()
    {
        var first = new byte[2];
        var peek = _stream.PeekAsync(first, CancellationToken.None).AsTask();

        _client.Send([7]);

        Assert.Equal((1, 7), (await peek.WaitAsync(Eventually.Patience), first[0]));
        Assert.Equal(1, (await ReadAsync()).Count);
        Assert.Equal(1, Pollers.Watching(_stream.Socket));
    }

    [Fact]
    public async Task An_end_that_arrives_with_the_last_bytes_is_seen_and_leaves_the_output_open()
    {
        await Work.On(_loop, () =>
        {
            _client.Send([7]);
            _client.Shutdown(SocketShutdown.Send);
            return 0;
        });

        Assert.Equal((1, 0), ((await ReadAsync(size: 100)).Count, (await ReadAsync()).Count));
        await _stream.WriteAsync(new byte[2]);
        Assert.Equal(2, _client.Receive(new byte[100]));
    }

    [Fact]
    public async Task Megabytes_arrive_whole_while_the_stream_changes_its_thread()
    {
        var sent = new byte[8 << 20];
        var random = new Random(1);
        random.NextBytes(sent);
        var sending = _client.SendAsync(sent.AsMemory()).AsTask();
        var received = new byte[sent.Length];

        for (var count = 0; count < received.Length; _stream.IsInPool = random.Next(2) == 0)
        {
            var room = received.AsMemory(count, Math.Min(received.Length - count, random.Next(1, 20_000)));
            count += await _stream.ReadAsync(room).AsTask().WaitAsync(Eventually.Patience);
        }

        await sending;
        Assert.True(sent.AsSpan().SequenceEqual(received));
    }

    [Fact]
    public async Task Neither_reads_nor_small_writes_add_the_socket_to_the_runtimes_poller()
    {
        var read = ReadAsync();
        _client.Send([7]);
        await read;
        await _stream.WriteAsync(new byte[100]);

        Assert.Equal(1, Pollers.Watching(_stream.Socket));
    }

    [Fact]
    public async Task A_reset_fails_the_read()
    {
        var read = ReadAsync();

        _client.Close(timeout: 0);

        Assert.IsType<SocketException>((await Assert.ThrowsAsync<IOException>(() => read)).InnerException);
    }

    [Fact]
    public async Task A_waiting_read_ends_when_it_is_cancelled_or_the_stream_is_disposed()
    {
        using var cancel = new CancellationTokenSource();
        var cancelled = ReadAsync(cancellation: cancel.Token);
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);

        var read = ReadAsync();
        await _stream.DisposeAsync();

        Assert.True(await Record.ExceptionAsync(() => read) is ObjectDisposedException or IOException or null);
    }

    [Fact]
    public async Task A_waiting_read_outlives_the_loop_which_closes_its_poller()
    {
        var read = ReadAsync();

        _loop.Dispose();
        await _loop.Ended.WaitAsync(Eventually.Patience);
        _client.Send([7]);

        Assert.Equal((1, null), await read);
        using var late = new LoopStream(_client, _loop);
        Assert.Equal(0, Pollers.Watching(_client));
    }

    private Task<(int Count, Loop? Thread)> ReadAsync(int size = 1, CancellationToken cancellation = default)
    {
        return Read().WaitAsync(Eventually.Patience, CancellationToken.None);

        async Task<(int, Loop?)> Read() =>
            (await _stream.ReadAsync(new byte[size], cancellation).ConfigureAwait(false), Loop.Current);
    }
}
