using KvTesting.Processes;
using KvTesting.Secure;

namespace KvCommands.Tests.Snapshots;

/// <summary>The ways in which S3 stores differ.</summary>
public sealed class S3StoreTests : S3Test
{
    [Theory]
    [InlineData("\"0123456789abcdef0123456789abcdef\"")]
    [InlineData("\"not hexadecimal\"")]
    [InlineData("odd")]
    public async Task An_ETag_need_not_be_an_MD5(string tag)
    {
        using var store = Open();
        AddHeader("ETag", tag);

        await Save(store: store);

        Assert.Equal(3000, (await Restore(store: store)).Written);
    }

    [Fact]
    public async Task Pruning_a_versioned_bucket_says_that_the_data_stays()
    {
        using var store = Open();
        var old = await Save(store: store);
        AddHeader("x-amz-delete-marker", "true");

        await Save(keep: 1, store: store);

        Assert.Contains($"Hid {old.Id} behind delete markers.", Said.ToString());
        Assert.DoesNotContain("Pruned", Said.ToString());
    }

    [Fact]
    public async Task A_store_that_refuses_path_style_is_named_and_works_in_virtual_style()
    {
        Bucket.Intercept = http => http.Request.Host.Host == "bucket.store.invalid"
            ? null
            : FakeBucket.Refuse(http, 403, "SecondLevelDomainForbidden");
        using var byPath = Open(AddressedBy(null), new(Bucket.Url));
        using var byHost = Open(AddressedBy("virtual"), new(Bucket.Url));

        Assert.EndsWith("Use --s3-addressing virtual.", Assert.Throws<StoreFailure>(byPath.Folders).Message);
        await Save(store: byHost);
        Assert.Equal(3000, (await Restore(store: byHost)).Written);

        static S3Address AddressedBy(string? style) =>
            S3Address.Parse("s3://bucket/kv", "http://store.invalid", region: null, style);
    }

    [Theory]
    [InlineData("127.0.0.1", "own", true)]
    [InlineData("127.0.0.1", null, false)]
    [InlineData("127.0.0.1", "other", false)]
    [InlineData("store.invalid", "own", false)]
    public async Task A_private_authority_is_trusted_if_it_is_named_and_the_host_fits(
        string host, string? named, bool isTrusted)
    {
        using var folder = new TestFolder();
        var (authority, file) = (TestCertificate.Authority(), Path.Combine(folder.Path, "ca.pem"));
        File.WriteAllText(file, (named == "own" ? authority : TestCertificate.Authority()).ExportCertificatePem());
        await using var bucket = new FakeBucket(TestCertificate.Node(authority, host));
        using var store = Open(
            Address with { Endpoint = new(bucket.Url), AuthorityFile = named is null ? null : file });

        if (isTrusted)
            Assert.Empty(store.Folders());
        else
            Assert.Contains("--s3-ca", Assert.Throws<StoreFailure>(store.Folders).Message);
        Assert.Equal(TimeSpan.Zero, Waited);
    }

    [Theory]
    [InlineData(403, "AccessDenied", "No", false, "Check the credentials")]
    [InlineData(403, "Other", "Virtual host domain is required", false, "--s3-addressing virtual")]
    [InlineData(404, "NoSuchBucket", "No", false, "Create the bucket")]
    [InlineData(301, "PermanentRedirect", "No", false, "--s3-region")]
    [InlineData(501, "NotImplemented", "No", false, "(501 NotImplemented)")]
    [InlineData(403, "QuotaExceeded", "No", true, "Make room")]
    [InlineData(507, "XMinioStorageFull", "No", true, "Make room")]
    public void A_refusal_is_explained_at_once(int status, string code, string text, bool isFull, string advice)
    {
        using var store = Open();
        Bucket.Intercept = http => FakeBucket.Refuse(http, status, code, text);

        var error = Assert.Throws<StoreFailure>(() => store.Write("id", "file", new byte[1]));

        Assert.Contains(advice, error.Message);
        Assert.Equal((isFull, TimeSpan.Zero), (error.Trouble == StoreTrouble.Full, Waited));
    }

    [Theory]
    [InlineData(200, "not XML")]
    [InlineData(200, "<R><Contents><Size>large</Size></Contents></R>")]
    [InlineData(200, "<R><Contents><LastModified>then</LastModified></Contents></R>")]
    [InlineData(200, "<R><IsTruncated>true</IsTruncated><NextContinuationToken>1</NextContinuationToken></R>")]
    [InlineData(307, "")]
    [InlineData(400, "<Error>")]
    public void An_answer_that_makes_no_sense_ends_in_a_message(int status, string body)
    {
        using var store = Open();
        Bucket.Intercept = http =>
        {
            http.Response.Headers.Location = "nowhere";
            return FakeBucket.Answer(http, status, body);
        };

        Assert.StartsWith("Cannot list ", Assert.ThrowsAny<IOException>(store.Folders).Message);
    }

    [Fact]
    public void A_listing_without_keys_or_with_absurd_sizes_is_shown()
    {
        const string Id = "20300131T000000.000Z-000000";
        var huge = $"<Contents><Key>00001.jsonl.gz</Key><Size>{long.MaxValue}</Size></Contents>";
        using var store = Open();
        Bucket.Intercept = http => FakeBucket.Answer(
            http,
            200,
            $"<R><CommonPrefixes><Prefix>{Id}/</Prefix></CommonPrefixes>{huge}{huge}"
            + "<Contents><Size>1</Size></Contents></R>");

        Assert.Matches($"{Id} +unfinished", SnapshotText.Table(new SnapshotCatalog(store).List()));
    }

    [Fact]
    public void Deleting_what_is_gone_is_no_failure()
    {
        using var store = Open();
        Bucket.Intercept = http => FakeBucket.Refuse(http, 404, "NoSuchKey");

        Assert.Equal(Removal.Deleted, store.Delete("id", "file"));
    }

    private void AddHeader(string name, string value) => Bucket.Intercept = http =>
    {
        http.Response.Headers[name] = value;
        return null;
    };
}
