namespace KvNode.Access;

/// <summary>Finds and reads the files of the folder that <c>--secure</c> names.</summary>
internal sealed class SecureFolder(string folder, AccessSettings settings)
{
    public const string Authorities = "ca.pem";
    public const string Certificate = "node.pem";
    public const string PrivateKey = "node.key";
    public const string Keys = "access.conf";

    public SecureFile ReadKeys() => Read(settings.KeysFile ?? Path.Combine(folder, Keys));

    /// <summary>The second names are those of a Kubernetes TLS Secret.</summary>
    public CertificateFiles ReadCertificates() =>
        new(ReadEither(Authorities, "ca.crt"), ReadEither(Certificate, "tls.crt"), ReadEither(PrivateKey, "tls.key"));

    private SecureFile ReadEither(string name, string alternative)
    {
        var (first, second) = (Path.Combine(folder, name), Path.Combine(folder, alternative));
        return File.Exists(first) || !File.Exists(second) ? Read(first, $", nor is there {alternative}") : Read(second);
    }

    private SecureFile Read(string path, string alsoMissing = "")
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
            return new(path, [], $"there is no such file{alsoMissing}. --secure expects the folder of one host, "
                + "as written by 'akka-kv secure init'");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return new(path, [], $"user {Environment.UserName} cannot read it: {e.Message}");
        }
    }
}

internal sealed record CertificateFiles(SecureFile Authorities, SecureFile Certificate, SecureFile PrivateKey);
