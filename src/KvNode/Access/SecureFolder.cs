namespace KvNode.Access;

/// <summary>Finds and reads the files of the folder that <c>--secure</c> names.</summary>
internal sealed class SecureFolder(string folder, AccessSettings settings)
{
    public const string Authorities = "ca.pem";
    public const string Certificate = "node.pem";
    public const string PrivateKey = "node.key";
    public const string Keys = "access.conf";
    public const string HttpsCertificate = "https.crt";

    private const string HttpsKey = "https.key";

    private const string ExpectedFolder =
        ". --secure expects the folder of one host, as written by 'akka-kv secure init'";

    private PairFiles? _lastHttps;

    public SecureFile ReadKeys() => Read(settings.KeysFile ?? PathOf(Keys));

    /// <summary>The second names are those of a Kubernetes TLS Secret.</summary>
    public CertificateFiles ReadCertificates() => new(
        ReadEither(Authorities, "ca.crt"), new(ReadEither(Certificate, "tls.crt"), ReadEither(PrivateKey, "tls.key")));

    /// <returns>Null if both files are absent. A folder that has vanished as a whole does not count as that.</returns>
    public PairFiles? ReadHttps()
    {
        const string Advice = $"; provide both {HttpsCertificate} and {HttpsKey}, or neither";
        if (!Has(HttpsCertificate) && !Has(HttpsKey))
            return _lastHttps = Has(Certificate) || Has("tls.crt") ? null : _lastHttps;
        return _lastHttps = new(Read(PathOf(HttpsCertificate), Advice), Read(PathOf(HttpsKey), Advice));
    }

    private string PathOf(string name) => Path.Combine(folder, name);

    private bool Has(string name) => File.Exists(PathOf(name));

    private SecureFile ReadEither(string name, string alternative) => Has(name) || !Has(alternative)
        ? Read(PathOf(name), $", nor is there {alternative}{ExpectedFolder}")
        : Read(PathOf(alternative));

    private SecureFile Read(string path, string ifMissing = ExpectedFolder)
    {
        try
        {
            using var file = new FileStream(
                path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
            var length = file.Length;
            if (length > settings.MaxFileSize)
                return new(path, [], $"it has {length} bytes, but kv.access.max-file-size is {settings.MaxFileSize}");
            var content = new byte[length];
            file.ReadExactly(content);
            return new(path, content);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            // File.Exists is true for a link whose target is missing.
            return new(path, [], File.Exists(path) ? "it is a broken link" : $"there is no such file{ifMissing}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            var user = Environment.UserName is { Length: > 0 } name ? $"user {name}" : "the node's user";
            return new(path, [], $"{user} cannot read it ({e.Message}); check its owner and mode");
        }
    }
}

internal sealed record CertificateFiles(SecureFile Authorities, PairFiles Own);
