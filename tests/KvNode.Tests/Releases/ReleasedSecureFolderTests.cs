using System.Formats.Tar;
using System.IO.Compression;
using KvMessages;
using KvNode.Access;
using KvNode.Commands.Secure;
using KvTesting.Platform;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Releases;

/// <summary>
/// What <c>akka-kv secure</c> of commit 7476095 wrote. The clock stands still while its certificates hold.
/// </summary>
public sealed class ReleasedSecureFolderTests : IDisposable
{
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2027, 6, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-secure-").FullName;

    public ReleasedSecureFolderTests()
    {
        using var file = File.OpenRead(Path.Combine(Repository.Root, "tests/Released/7476095/secure.tar.gz"));
        using var tar = new GZipStream(file, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(tar, _folder, overwriteFiles: false);
    }

    public void Dispose() => TestFiles.DeleteFolder(_folder);

    [Theory]
    [InlineData("kv1")]
    [InlineData("192.0.2.2")]
    public void A_node_accepts_its_folder_and_each_API_key_keeps_its_roles(string host)
    {
        var keys = Load(host).Keys;

        Assert.True(keys.Find(KeyOf("admin"))!.Admin);
        var shop = keys.Find(KeyOf("shop"))!;
        Assert.True(shop is { Monitor: true, Admin: false });
        Assert.Equal([KeyPrefix.Of("shop/")], shop.Write);
        Assert.Equal([KeyPrefix.Of("config/")], shop.Read);
    }

    [Fact]
    public async Task Its_authority_renews_an_expired_host_and_adds_a_new_one()
    {
        var authority = Load("kv1").Credentials.Authorities.Single().Thumbprint;
        _time.Advance(TimeSpan.FromDays(HostCommands.DefaultDays));

        await new HostCommands(new($"{_folder}/secure"), _time.GetUtcNow(), TextWriter.Null).IssueAsync(["kv1", "kv3"]);

        Assert.True(Load("kv1").Credentials.Certificate.MatchesHostname("kv.example"));
        Assert.Equal(authority, Load("kv3").Credentials.Authorities.Single().Thumbprint);
        Assert.NotNull(Load("kv3").Keys.Find(KeyOf("shop")));
    }

    private string KeyOf(string name) => File.ReadAllText($"{_folder}/{name}.key").Trim();

    private NodeAccess Load(string host) =>
        NodeAccess.Load(AccessSettings.Default with { Folder = $"{_folder}/secure/{host}" }, host, _time)!;
}
