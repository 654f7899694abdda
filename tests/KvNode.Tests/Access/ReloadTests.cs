using KvMessages.Access;
using KvNode.Access;
using KvTesting.Secure;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging.Testing;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Access;

public sealed class ReloadTests : IDisposable
{
    private readonly TestSecureFolder _folder = new();
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly FakeLogger _log = new();
    private NodeAccess _access;

    public ReloadTests() =>
        _access = NodeAccess.Load(AccessSettings.Default with { Folder = _folder.Path }, "localhost", _time)!;

    private string InUse => _access.Certificate.TargetCertificate.ExportCertificatePem() + "\n";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_certificate_waits_for_its_key_and_is_logged_once()
    {
        var old = InUse;
        var next = Issue();
        var changes = 0;
        _access.Changed += () => changes++;

        _folder.Write("node.pem", next.Certificate);
        Poll(25);
        Assert.Equal((old, true, 0), (InUse, _access.IsStale, changes));
        _folder.Write("node.key", next.Key);
        Poll(25);

        Assert.Equal((next.Certificate, false, 1), (InUse, _access.IsStale, changes));
        Assert.Equal([3003, 3001], _log.Ids());
    }

    [Fact]
    public void A_bad_certificate_does_not_delay_a_revocation()
    {
        _folder.Write("node.pem", "");
        _folder.Write("access.conf", "# none");
        Poll();

        Assert.Null(_access.Keys.Find(_folder.AdminKey));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("admin { sha")]
    public void A_missing_empty_or_cut_file_keeps_the_keys(string? text)
    {
        File.Delete(_folder.FileOf("access.conf"));
        if (text is not null)
            _folder.Write("access.conf", text);
        Poll(25);

        Assert.NotNull(_access.Keys.Find(_folder.AdminKey));
        Assert.Equal([3004], _log.Ids());
    }

    [Fact]
    public void A_file_that_is_still_growing_is_never_used()
    {
        var whole = "# keys\n" + File.ReadAllText(_folder.FileOf("access.conf"));
        for (var length = 0; length <= whole.Length; length += 7)
        {
            _folder.Write("access.conf", whole[..length]);
            Poll(1);
            Assert.NotNull(_access.Keys.Find(_folder.AdminKey));
        }

        Assert.Empty(_log.Ids());
    }

    [Fact]
    public void A_change_that_keeps_size_and_time_is_noticed()
    {
        var path = _folder.FileOf("access.conf");
        var written = File.GetLastWriteTimeUtc(path);
        var key = _folder.AddKey("admin", "admin = true");
        File.SetLastWriteTimeUtc(path, written);
        Poll();

        Assert.NotNull(_access.Keys.Find(key));
        Assert.Equal(ApiKeyTable.HashOf(File.ReadAllText(path)), _access.KeysHash);
    }

    [Fact]
    public void A_certificate_from_the_future_is_used_when_its_time_comes()
    {
        var next = Issue(inDays: 1);
        _folder.Use(next);
        Poll();
        Assert.Contains("is not valid before", _log.Text());

        _time.Advance(TimeSpan.FromDays(1));
        Poll(10);

        Assert.Equal(next.Certificate, InUse);
    }

    [Fact, OnlyOn(Systems.Unix)]
    public void A_mounted_Secret_is_followed_when_its_link_is_swapped()
    {
        var mount = _folder.FileOf("mount");
        var next = Issue();
        Mount("..1", Issue());
        foreach (var name in new[] { "ca.crt", "tls.crt", "tls.key" })
            File.CreateSymbolicLink($"{mount}/{name}", $"..data/{name}");
        _access = NodeAccess.Load(
            AccessSettings.Default with { Folder = mount, KeysFile = _folder.FileOf("access.conf") }, "[::1]", _time)!;

        Mount("..2", next);
        Poll();

        Assert.Equal(next.Certificate, InUse);

        void Mount(string version, (string Certificate, string Key) pair)
        {
            Directory.CreateDirectory($"{mount}/{version}");
            File.Copy(_folder.CaFile, $"{mount}/{version}/ca.crt");
            File.WriteAllText($"{mount}/{version}/tls.crt", pair.Certificate);
            File.WriteAllText($"{mount}/{version}/tls.key", pair.Key);
            File.Delete($"{mount}/..data");
            Directory.CreateSymbolicLink($"{mount}/..data", version);
        }
    }

    private (string Certificate, string Key) Issue(int inDays = 0) =>
        _folder.Authority.Issue(["localhost"], _time.GetUtcNow().AddDays(inDays), TimeSpan.FromDays(30));

    private void Poll(int times = 2)
    {
        for (var i = 0; i < times; i++)
            _access.Reload(_log);
    }
}
