using KvNode.Access;
using KvTesting.Secure;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging.Testing;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Access;

public sealed class KeyExpiryTests : IDisposable
{
    private static readonly DateTimeOffset Expiry = new(DateTime.UtcNow.Date.AddDays(2));

    private readonly TestSecureFolder _folder = new();
    private readonly FakeTimeProvider _time = new(Expiry.AddTicks(-1));
    private readonly NodeAccess _access;
    private readonly string _key;
    private readonly string _laterKey;

    public KeyExpiryTests()
    {
        _key = _folder.AddKey("ci", "admin = true", Expiry);
        _laterKey = _folder.AddKey("later", "admin = true", Expiry.AddDays(1));
        _access = NodeAccess.Load(AccessSettings.Default with { Folder = _folder.Path }, "localhost", _time)!;
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_key_is_refused_from_its_expiry_on_without_a_reload_and_by_a_new_table()
    {
        var before = _access.Keys;
        Assert.NotNull(before.Find(_key));
        Assert.Same(before, _access.Keys);

        _time.SetUtcNow(Expiry);

        var after = _access.Keys;
        Assert.NotSame(before, after);
        Assert.Same(after, _access.Keys);
        Assert.Null(after.Find(_key));
        Assert.Equal("ci", after.FindExpired($"Bearer {_key}")!.Name);
        Assert.All([_laterKey, _folder.AdminKey], key => Assert.NotNull(after.Find(key)));
        Assert.Equal(Expiry.AddDays(1), after.NextExpiry);
    }

    [Fact]
    public void A_key_also_expires_while_the_file_is_invalid()
    {
        _folder.Write("access.conf", "ci {");
        _access.ReloadNow();

        _time.SetUtcNow(Expiry);

        Assert.True(_access.IsStale);
        Assert.Null(_access.Keys.Find(_key));
    }

    [Fact]
    public void Correcting_a_clock_that_was_ahead_brings_the_key_back()
    {
        _time.SetUtcNow(Expiry.AddYears(1));
        var ahead = _access.Keys;

        Assert.Null(ahead.Find(_key));
        Assert.NotNull(ahead.Current(new FakeTimeProvider(Expiry.AddHours(-1))).Find(_key));
    }

    [Fact]
    public void An_expiry_is_announced_once_even_if_a_request_has_noticed_it_first()
    {
        var log = new FakeLogger();
        var changes = 0;
        _access.AnnounceExpiries(log);
        _access.Changed += () => changes++;

        _time.SetUtcNow(Expiry);
        Assert.Null(_access.Keys.Find(_key));
        _access.AnnounceExpiries(log);
        _access.AnnounceExpiries(log);
        Assert.Equal(1, changes);

        _access.ReloadNow();
        _access.AnnounceExpiries(log);
        Assert.Equal([3025], log.Ids());
    }
}
