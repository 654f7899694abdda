namespace KvHttp.Tests.Batches;

/// <summary>The manual's limits, exactly and one past, with the least memory that leaves them uncapped.</summary>
public sealed class BatchEdgeTests
{
    private const int MaxValue = 1 << 20;
    private const int MaxSize = 4 << 20;

    [Fact]
    public async Task A_batch_has_up_to_256_operations()
    {
        await using var listener = await StartAsync(Listener.Settings);

        AssertRefused(await listener.PostAsync(Batch.Puts(257)), 413, "kv.batch.max-operations");
        Assert.Empty(listener.Front.Requests);
        Assert.Equal(Times(256, "201"), (await listener.PostAsync(Batch.Puts(256))).Outcomes());
    }

    [Theory]
    [InlineData(3)]
    [InlineData(7)]
    public async Task A_body_has_up_to_four_mebibytes_for_any_number_of_copies(int copies)
    {
        await using var listener = await StartAsync(Listener.Settings, copies);
        var body = Batch.Puts(3, MaxValue - 100).PadRight(MaxSize);

        Assert.Equal(Times(3, "201"), (await listener.PostAsync(body, $"?from={copies}")).Outcomes());
        AssertRefused(await listener.PostAsync(body + " "), 413, "kv.batch.max-body-size");
    }

    [Theory]
    [InlineData(MaxSize, 200)]
    [InlineData(MaxSize + 1, 413)]
    public async Task The_framing_of_chunks_does_not_count_towards_the_body(int size, int status)
    {
        await using var listener = await StartAsync(Listener.Settings);
        using var client = await listener.ConnectAsync();
        var chunks = """{"operations":[]}""".PadRight(size).Chunk(4096)
            .Select(chunk => $"{chunk.Length:x}\r\n{new string(chunk)}\r\n");

        await client.SendAsync(Batch.Request(null, "", $"{Batch.Json}\r\nTransfer-Encoding: chunked"));
        await client.SendAsync(string.Concat(chunks) + "0\r\n\r\n");

        Assert.Equal(status, (await client.ReadAsync()).Status);
    }

    [Theory]
    [InlineData(Base64FormattingOptions.None)]
    [InlineData(Base64FormattingOptions.InsertLineBreaks)]
    public async Task The_largest_value_fits_any_body_limit_with_the_longest_key(Base64FormattingOptions lines)
    {
        await using var listener = await StartAsync(
            Listener.Settings with { Batch = Usual.Batch with { MaxBodySize = 1 } });

        Assert.Equal("201", (await Put(Key.MaxBytes, MaxValue)).Outcomes());
        AssertRefused(await Put(Key.MaxBytes, MaxValue + 1), 413, "value-too-large");
        AssertRefused(await Put(Key.MaxBytes + 1, 0), 400, "1024 bytes");

        Task<RawResponse> Put(int keySize, int valueSize) => listener.PostAsync(Batch.Of(
            $"{{'op':'put','key':'{string.Concat(Enumerable.Repeat(@"\u0001", keySize))}','ttl':'{long.MaxValue}ms',"
            + $"'value':'{Convert.ToBase64String(new byte[valueSize], lines).ReplaceLineEndings(@"\r\n")}',"
            + "'keepExpiry':true,'ifNoneMatch':'0000000000000001'}"));
    }

    [Theory]
    [InlineData(MaxValue - 1, "200, 200, 200, 200, 200, 413, 200")]
    [InlineData(MaxValue, "200, 200, 200, 200, 413, 413, 200")]
    public async Task Reads_end_at_four_mebibytes_and_an_increment_still_tells_its_sum(int first, string outcomes)
    {
        await using var listener = await StartAsync(
            Listener.Settings with { Batch = Usual.Batch with { FixedConcurrency = 1 } });
        listener.Front.Answer = request => request is AddEntity
            ? new Added(1, null, 2, 3)
            : new Found(Entry.Put(request.Key, new(1), new byte[$"{request.Key}" == "k0" ? first : MaxValue]), 2, 3);

        var answer = await listener.PostAsync(Batch.Gets(6).Replace("]", ",{'op':'add','key':'n','by':1}]"));

        Assert.Equal(outcomes, answer.Outcomes());
    }

    [Fact]
    public async Task The_timeout_is_up_to_thirty_seconds()
    {
        await using var listener = await StartAsync(Listener.Settings);

        Assert.Equal("404", (await listener.PostAsync(Batch.Gets(1), "?timeout=30000")).Outcomes());
        AssertRefused(await listener.PostAsync(Batch.Gets(1), "?timeout=30001"), 400, "at most 30000 ms");
    }

    private static Task<Listener> StartAsync(HttpSettings settings, int nodes = 3) => Listener.StartAsync(
        settings with { DefaultTimeout = settings.MaxTimeout }, node => node with { Memory = new(8 * MaxSize) },
        ring: Usual.RingOf(nodes));

    private static string Times(int count, string outcome) => string.Join(", ", Enumerable.Repeat(outcome, count));

    private static void AssertRefused(RawResponse answer, int status, string reason)
    {
        Assert.Equal(status, answer.Status);
        Assert.Contains(reason, answer.Text);
    }
}
