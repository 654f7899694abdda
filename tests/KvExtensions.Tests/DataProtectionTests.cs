using System.Security.Cryptography;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.Extensions.Options;

namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class DataProtectionTests : IDisposable
{
    private readonly string _prefix = SharedRing.NewPrefix();
    private readonly SharedRing _ring;
    private readonly Application _app;

    public DataProtectionTests(SharedRing ring)
    {
        _ring = ring;
        _app = Start(_prefix);
    }

    private IDeletableXmlRepository Repository =>
        (IDeletableXmlRepository)_app.Get<IOptions<KeyManagementOptions>>().Value.XmlRepository!;

    private IEnumerable<string> Names => Repository.GetAllElements().Select(one => one.Name.LocalName).Order();

    public void Dispose() => _app.Dispose();

    [Fact]
    public void Only_applications_with_the_same_prefix_share_keys_and_revocations()
    {
        using var nested = Start(_prefix + "nested");
        var foreign = ProtectorOf(nested).Protect("foreign");
        var secret = ProtectorOf(_app).Protect("secret");
        using var twin = Start(_prefix.TrimEnd('/'));
        Assert.Equal("secret", ProtectorOf(twin).Unprotect(secret));
        Assert.Throws<CryptographicException>(() => ProtectorOf(twin).Unprotect(foreign));

        var keys = _app.Get<IKeyManager>();
        keys.RevokeKey(Assert.Single(keys.GetAllKeys()).KeyId);
        Assert.True(Assert.Single(twin.Get<IKeyManager>().GetAllKeys()).IsRevoked);
    }

    [Theory]
    [InlineData("same")]
    [InlineData("a/b\ud800")]
    [InlineData(null)]
    public void Elements_with_one_name_do_not_replace_each_other(string? name)
    {
        XElement[] elements = [new("a", "line\r\n é "), new("b", new XElement("c", " "))];
        foreach (var element in elements)
            Repository.StoreElement(element, name!);
        Assert.Equal(elements, Repository.GetAllElements().OrderBy(one => one.Name.LocalName), XNode.DeepEquals);
    }

    [Fact]
    public void An_element_is_stored_once_if_its_write_or_the_answer_is_lost()
    {
        _app.Wire.LoseNextAnswer();
        Repository.StoreElement(new("a"), "a");
        _ = _app.Wire.LoseNextWrite();
        Repository.StoreElement(new("b"), "b");
        Assert.Equal(["a", "b"], Names);
    }

    [Fact]
    public async Task A_damaged_element_is_named_and_not_skipped()
    {
        await _ring.Client.PutAsync(_prefix + "revocation", "<revocation");
        Assert.Contains(_prefix + "revocation", Assert.Throws<InvalidDataException>(Repository.GetAllElements).Message);
    }

    [Fact]
    public void Deletions_follow_their_order_and_stop_at_a_failure()
    {
        foreach (var name in new[] { "a", "b", "c", "kept" })
            Repository.StoreElement(new(name), name);
        _app.Wire.Always = (request, send) => request.RequestUri!.Query.Contains("%2Fb.")
            ? Interceptor.Refuse()
            : send();
        Assert.False(Repository.DeleteElements(Choose));
        Assert.Equal(["a", "b", "kept"], Names);

        _app.Wire.Always = null;
        Assert.True(Repository.DeleteElements(Choose));
        Assert.Equal(["kept"], Names);

        static void Choose(IEnumerable<IDeletableElement> all)
        {
            foreach (var one in all)
                one.DeletionOrder = one.Element.Name.LocalName is [var letter] ? -letter : null;
        }
    }

    [Fact]
    public async Task Elements_that_the_ring_has_lost_stay_in_use_while_it_is_restored()
    {
        Repository.StoreElement(new("key"), "key");
        Assert.Equal(["key"], Names);
        Repository.StoreElement(new("revocation"), "revocation");
        var saved = await _ring.Client.ListAsync(_prefix).ToListAsync();
        foreach (var entry in saved)
            await _ring.Client.DeleteAsync(entry.Key);

        Repository.StoreElement(new("new"), "new");
        Assert.Equal(["key", "new", "revocation"], Names);
        Assert.Contains(_app.Log, line => line.Contains("Elements missing: 2."));
        foreach (var entry in saved)
        {
            await _ring.Client.PutAsync(entry.Key, entry.Value);
            Assert.Equal(["key", "new", "revocation"], Names);
        }

        await _ring.Client.DeleteAsync(saved[0].Key);
        Assert.Equal(["new", "revocation"], Names);
    }

    [Fact]
    public void The_last_element_can_be_deleted()
    {
        Repository.StoreElement(new("key"), "key");
        Assert.True(Repository.DeleteElements(all => all.Single().DeletionOrder = 1));
        Assert.Empty(Names);
    }

    private static IDataProtector ProtectorOf(Application app) =>
        app.Get<IDataProtectionProvider>().CreateProtector("test");

    private Application Start(string prefix) =>
        new(_ring.Configure, services => services.AddDataProtection().PersistKeysToKv(prefix));
}
