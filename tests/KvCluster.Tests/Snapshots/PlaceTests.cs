namespace KvCluster.Tests.Snapshots;

/// <summary>Wrong options and awkward stores. Nothing listens at <c>KV_URL</c>.</summary>
public sealed class PlaceTests : IDisposable
{
    private const string Id = "20300131T000000.000Z-000000";

    private readonly Commands _kv = Commands.WithoutRing();

    /// <summary>Hides the credentials and profiles of whoever runs the tests.</summary>
    public PlaceTests()
    {
        var names = Environment.GetEnvironmentVariables().Keys.Cast<string>();
        foreach (var name in names.Where(one => one.StartsWith("AWS_", StringComparison.OrdinalIgnoreCase)))
            _kv.Variables[name] = "";
        _kv.Variables["HOME"] = _kv.Variables["USERPROFILE"] = _kv.Folder;
        _kv.Variables["AWS_EC2_METADATA_DISABLED"] = "true";
        _kv.Variables["AWS_SECRET_ACCESS_KEY"] = "key";
    }

    public void Dispose() => _kv.Dispose();

    [Theory]
    [InlineData("save place --keep 0", 2, "at least 1")]
    [InlineData("save s3:/bucket", 2, "a folder or s3://bucket/path")]
    [InlineData("save bucket --s3-endpoint $KV_URL", 2, "need a place of the form")]
    [InlineData("list s3://bucket/../b --s3-endpoint $KV_URL", 2, "must not contain")]
    [InlineData("list s3://bucket --s3-endpoint $KV_URL --s3-addressing host", 2, "path or virtual")]
    [InlineData("list s3://bucket --s3-endpoint $KV_URL --s3-addressing virtual", 2, "needs a host name")]
    [InlineData("list s3://bucket --s3-endpoint $KV_URL --s3-ca empty", 2, "holds no PEM certificate")]
    [InlineData("list s3://bucket --s3-endpoint $KV_URL --s3-ca missing", 2, "Check --s3-ca")]
    [InlineData("prune .", 2, "which snapshots to keep")]
    [InlineData($"delete . --id {Id}", 1, "holds no snapshot")]
    [InlineData("verify . --id ../other", 2, "not the id of a snapshot")]
    [InlineData("restore . --overwrite --no-overwrite", 2, "not both")]
    [InlineData("list s3://bucket --s3-endpoint $KV_URL", 1, "Set AWS_ACCESS_KEY_ID")]
    [InlineData("save place --timeout 200ms", 3, "--url or KV_URL")]
    public async Task A_command_that_cannot_begin_says_why_and_leaves_no_file(string arguments, int code, string why)
    {
        _kv.Write("empty", "");

        Assert.Contains(why, (await _kv.Run($"snapshot {arguments}")).With(code));
        Assert.Equal("empty", _kv.Files);
    }

    [Fact]
    public async Task A_listing_is_read_to_its_last_page_and_a_broken_download_is_repeated()
    {
        const string Manifest =
            """
            {"format":1,"ring":"r","prefix":"","startedAt":"2030-01-31T00:00:00Z","endedAt":"2030-01-31T00:00:00Z",
             "highestVersion":"0000000000000000","longestLine":0,"entries":0,"parts":[]}
            """;
        await using var store = new ScriptedServer(
            Page("<IsTruncated>true</IsTruncated><NextContinuationToken>2</NextContinuationToken>"),
            Page($"<CommonPrefixes><Prefix>{Id}/</Prefix></CommonPrefixes>"),
            Page($"<Contents><Key>{Id}/snapshot.json</Key></Contents>"),
            "HTTP/1.1 200 OK\r\nContent-Length: 100\r\nConnection: close\r\n\r\n{",
            ScriptedServer.Answer(200, "application/json", Manifest));
        _kv.Variables["AWS_ACCESS_KEY_ID"] = "id";

        var said = await _kv.Succeed($"snapshot verify s3://bucket --s3-endpoint {store.Url} --s3-region here");

        Assert.EndsWith($"Trying again for up to 120 s.\nThe snapshot {Id} is intact: 0 entries of the ring r.", said);

        static string Page(string content) =>
            ScriptedServer.Answer(200, "application/xml", $"<ListBucketResult>{content}</ListBucketResult>");
    }
}
