using CliWrap;

namespace KvCluster.Tests.Data;

/// <summary>What get, put and increment make of their arguments and pipes, on every system.</summary>
[Collection(nameof(SharedRing))]
public sealed class EntryValueTests(SharedRing ring) : IDisposable
{
    private readonly Commands _kv = new(ring.Cluster[0].Url);

    public void Dispose() => _kv.Dispose();

    [Fact]
    public async Task Pipes_change_no_byte_order_mark_line_break_or_other_byte()
    {
        byte[] value = [0xEF, 0xBB, 0xBF, 0x0D, 0x0A, 0x0A, .. Enumerable.Range(0, 256).Select(i => (byte)i)];

        (await _kv.Pipe(value, "put piped/é😀")).With(0);

        Assert.Equal(value, await BytesOf("piped/é😀"));
    }

    [Fact]
    public async Task A_counter_takes_negative_amounts_and_a_weak_tag_names_its_version()
    {
        Assert.Equal("-12", await _kv.Succeed("increment @n -12 --ttl 1h"));
        Assert.Equal("""{"key":"@n","value":"-11"}""", await _kv.Succeed("increment @n --json"));
        var got = JsonNode.Parse(await _kv.Succeed("get @n --json"))!;
        Assert.NotNull(got["expiresAt"]);

        Assert.Equal("", await _kv.Succeed("put @n text --if-version", $"W/\"{(string?)got["version"]}\""));

        Assert.Contains("not-a-counter", (await _kv.Run("increment @n +1")).Said);
    }

    [Fact]
    public async Task Json_has_the_version_and_the_expiry_and_binary_values_in_Base64()
    {
        var put = JsonNode.Parse((await _kv.Pipe([0xFF], "put json/k --ttl 1.5h --json")).With(0))!;
        var got = JsonNode.Parse(await _kv.Succeed("get json/k --json"))!;

        Assert.Matches("^[0-9a-f]{16}$", (string?)put["version"]);
        Assert.Equal((string?)put["version"], (string?)got["version"]);
        Assert.Equal("/w==", (string?)got["valueBase64"]);
        Assert.InRange(((DateTimeOffset)got["expiresAt"]! - DateTimeOffset.UtcNow).TotalMinutes, 85, 91);
    }

    [Theory]
    [InlineData("@key", "@value")]
    [InlineData("-- --json", "--help")]
    [InlineData("/h", "-5")]
    public async Task Keys_and_values_may_look_like_options_or_response_files(string key, string value)
    {
        Assert.Equal("", await _kv.Succeed($"put {key} {value}"));

        Assert.Equal(value, await _kv.Succeed($"get {key}"));
    }

    [Fact]
    public async Task The_name_of_a_file_after_an_at_sign_is_refused()
    {
        _kv.Write("present", "wrong");
        await _kv.Succeed("put @file kept");

        Assert.Contains("Use --file", (await _kv.Run("put @file @present")).With(1));

        Assert.Equal("kept", await _kv.Succeed("get @file"));
    }

    [Fact]
    public async Task An_empty_input_does_not_empty_a_key()
    {
        await _kv.Succeed("put blanked/k kept");

        Assert.Contains("Standard input is empty", (await _kv.Run("put blanked/k")).With(1));

        Assert.Equal("kept", await _kv.Succeed("get blanked/k"));
    }

    [Fact]
    public async Task A_stored_key_with_the_replacement_character_can_be_read_and_deleted_but_not_created()
    {
        const string Key = "damaged/\uFFFD";
        using var client = new RawClient(ring.Cluster[0].Url);
        Assert.True((await client.Put(Key, "stored")).IsSuccess);

        Assert.Contains("stored", await _kv.Succeed("get", Key));
        await _kv.Succeed("delete", Key);

        Assert.Contains("U+FFFD", (await _kv.Run("put", Key, "v")).With(2));
        Assert.Contains("U+FFFD", (await _kv.Run("put", "damaged/value", Key)).With(2));
        Assert.Equal(404, (int?)(await client.Get(Key)).Status);
    }

    [Theory]
    [InlineData("delete")]
    [InlineData("watch")]
    public async Task A_key_that_was_not_UTF8_does_not_pass_for_an_absent_one(string command) =>
        Assert.Contains("The key is not UTF-8", (await _kv.Run(command, "absent/caf\uFFFD")).With(2));

    [Fact]
    public async Task A_dead_node_among_the_urls_is_passed_over()
    {
        _kv.Variables["KV_URL"] = $"http://127.0.0.1:{FreePorts.Next()},{ring.Cluster[0].Url}";

        Assert.Equal("", await _kv.Succeed("put urls/k v"));

        Assert.Equal("v", await _kv.Succeed("get urls/k"));
    }

    /// <summary>A <see cref="ChildProcess"/> keeps only lines of text.</summary>
    private async Task<byte[]> BytesOf(string key)
    {
        using var printed = new MemoryStream();
        using var limit = new CancellationTokenSource(Shell.Limit);
        await Cli.Wrap("dotnet").WithArguments([KvNodeBinary.Path, "get", key])
            .WithEnvironmentVariables(_kv.Variables.ToDictionary(pair => pair.Key, string? (pair) => pair.Value))
            .WithStandardOutputPipe(PipeTarget.ToStream(printed))
            .ExecuteAsync(limit.Token);
        return printed.ToArray();
    }
}
