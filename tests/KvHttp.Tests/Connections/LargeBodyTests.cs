using System.IO.Pipelines;
using KvHttp.Connections;

namespace KvHttp.Tests.Connections;

/// <summary>Large bodies are read into large buffers, which all connections take from one pool.</summary>
public sealed class LargeBodyTests
{
    private const int Size = (3 * ReadSize.Most) + 7;

    [Fact]
    public async Task Stalled_uploads_keep_no_other_upload_waiting()
    {
        await using var listener = await Listener.StartAsync();
        var stalled = await Task.WhenAll(Enumerable.Range(0, 200).Select(_ => listener.ConnectAsync()));
        foreach (var client in stalled)
            await client.SendAsync(RequestOf("stalled", ValueOf(seed: 0)).AsMemory(..^(Size / 2)));

        using var quick = await listener.ConnectAsync();
        await quick.SendAsync(RequestOf("quick", ValueOf(seed: 1)));

        Assert.Equal(201, (await quick.ReadAsync()).Status);
        Assert.Equal(ValueOf(seed: 1), listener.OnlyRequest<PutEntity>().Value.ToArray());
        Array.ForEach(stalled, client => client.Dispose());
    }

    [Fact]
    public async Task A_value_has_none_of_the_bytes_that_other_uploads_have_left_in_a_buffer()
    {
        await using var listener = await Listener.StartAsync();

        await Task.WhenAll(Enumerable.Range(0, 24).Select(async seed =>
        {
            var random = new Random(seed);
            using var client = await listener.ConnectAsync();
            var isWhole = seed % 2 == 0;
            var rest = RequestOf($"{seed}", ValueOf(seed)).AsMemory(..^(isWhole ? 0 : random.Next(1, Size / 2)));
            for (int length; !rest.IsEmpty; rest = rest[length..])
                await client.SendAsync(rest[..(length = Math.Min(rest.Length, random.Next(1, 90_000)))]);
            client.FinishSending();
            Assert.Equal(isWhole, (await client.ReadToEndAsync()).StartsWith("HTTP/1.1 201", StringComparison.Ordinal));
        }));

        var puts = listener.Front.Requests.Cast<PutEntity>().ToList();
        Assert.Equal(12, puts.Count);
        Assert.All(puts, put => Assert.Equal(ValueOf(int.Parse($"{put.Key}")), put.Value.ToArray()));
    }

    [Fact]
    public async Task A_request_that_follows_a_large_body_at_once_is_served()
    {
        await using var listener = await Listener.StartAsync();
        using var client = await listener.ConnectAsync();

        await client.SendAsync((byte[])[.. RequestOf("a", ValueOf(seed: 1)), .. RequestOf("b", ValueOf(seed: 2))]);

        Assert.Equal((201, 201), ((await client.ReadAsync()).Status, (await client.ReadAsync()).Status));
        Assert.Equal(
            [ValueOf(seed: 1), ValueOf(seed: 2)],
            listener.Front.Requests.Cast<PutEntity>().Select(put => put.Value.ToArray()));
    }

    [Theory]
    [InlineData(50_000, 50_000)]
    [InlineData(1L << 40, ReadSize.Most)]
    public void A_wish_brings_one_large_buffer_which_ends_with_the_body(long lacking, int expected)
    {
        var (size, first, second) = (new ReadSize(), new Pipe().Writer, new Pipe().Writer);

        size.Expect(lacking);

        Assert.Equal(expected, size.NextBufferOf(first).Length);
        Assert.InRange(size.NextBufferOf(second).Length, ReadSize.Least, 2 * ReadSize.Least);
    }

    private static byte[] ValueOf(int seed)
    {
        var value = new byte[Size];
        new Random(seed).NextBytes(value);
        return value;
    }

    private static byte[] RequestOf(string key, byte[] value) =>
    [
        .. Encoding.ASCII.GetBytes(Listener.Request("PUT", $"/v0/entity?id={key}", null, $"Content-Length: {Size}")),
        .. value,
    ];
}
