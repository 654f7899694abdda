using System.Globalization;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using KvTesting.Platform;

namespace KvTesting.Secure;

/// <summary>A temporary folder for <c>--secure</c>, valid for loopback; several nodes may share it.</summary>
public sealed class TestSecureFolder : IDisposable
{
    private readonly Dictionary<string, string> _entries = [];

    public TestSecureFolder(TestAuthority? authority = null, params string[] names)
    {
        Authority = authority ?? new TestAuthority();
        Trust(Authority);
        Use(Authority.Issue([.. names, "localhost"], DateTimeOffset.UtcNow, TimeSpan.FromDays(365)));
        AdminKey = AddKey("admin", "admin = true");
    }

    public string Path { get; } = TestFiles.CreateFolder("kv-secure-");

    public TestAuthority Authority { get; }

    public string AdminKey { get; }

    public string CaFile => FileOf("ca.pem");

    public string FileOf(string name) => System.IO.Path.Combine(Path, name);

    /// <param name="roles">As in access.conf: <c>read = ["a/"], monitor = true</c>.</param>
    /// <returns>The new API key.</returns>
    public string AddKey(string name, string roles, DateTimeOffset? expires = null)
    {
        var key = RandomNumberGenerator.GetHexString(64, lowercase: true);
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)));
        if (expires is { UtcDateTime: var time })
            hash = string.Create(CultureInfo.InvariantCulture, $"e000000000{time:yyyyMMddHHmmss}{hash[..40]}");
        _entries[name] = $"{name} {{ sha256 = \"{hash}\", {roles} }}\n";
        Write("access.conf", string.Concat(_entries.Values));
        return key;
    }

    public void RemoveKey(string name)
    {
        _entries.Remove(name);
        Write("access.conf", string.Concat(_entries.Values));
    }

    public void Trust(params TestAuthority[] authorities) =>
        Write("ca.pem", string.Concat(authorities.Select(authority => authority.Certificate)));

    public void Use((string Certificate, string Key) node)
    {
        // No system call replaces two files at once, so a running node may see the new key with the old certificate.
        if (File.Exists(FileOf("node.key")))
            NodeErrors.Expect("the key does not match the first certificate");
        Write("node.key", node.Key);
        Write("node.pem", node.Certificate);
    }

    /// <summary>Replaces a file atomically.</summary>
    public void Write(string name, string text)
    {
        File.WriteAllText(FileOf(name + ".new"), text);
        TestFiles.Replace(FileOf(name), FileOf(name + ".new"));
    }

    /// <summary>Trusts only the CAs that <paramref name="caFile"/> holds now.</summary>
    public static X509ChainPolicy Trusting(string caFile)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.ImportFromPemFile(caFile);
        return policy;
    }

    /// <param name="key">Null sends no <c>Authorization</c> header.</param>
    public HttpClient Client(string? key)
    {
        var handler = new SocketsHttpHandler { SslOptions = { CertificateChainPolicy = Trusting(CaFile) } };
        var client = new HttpClient(handler);
        if (key is not null)
            client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", key);
        return client;
    }

    public void Dispose() => TestFiles.DeleteFolder(Path);
}
