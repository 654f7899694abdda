using System.Security.Cryptography.X509Certificates;
using CliWrap;
using CliWrap.Buffered;

namespace KvBench;

/// <summary>The secure folder of a ring on this machine, and an API key for the prefix of the load's keys.</summary>
internal sealed record Credentials(string Folder, string ApiKey)
{
    /// <param name="build">The <c>KvNode.dll</c> that makes them.</param>
    public static async Task<Credentials> Create(string build, string folder)
    {
        await Secure("init", "--out", folder, "--hosts", "127.0.0.1");
        var added = await Secure("key", "add", "bench", "--dir", folder, "--write", "key");
        return new Credentials(Path.Combine(folder, "127.0.0.1"), added.StandardOutput.Trim());

        Task<BufferedCommandResult> Secure(params string[] arguments) =>
            Cli.Wrap("dotnet").WithArguments([build, "secure", .. arguments]).ExecuteBufferedAsync();
    }

    public void ApplyTo(SocketsHttpHandler handler, HttpClient client)
    {
        var trust = handler.SslOptions.CertificateChainPolicy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        trust.CustomTrustStore.ImportFromPemFile(Path.Combine(Folder, "ca.pem"));
        client.DefaultRequestHeaders.Authorization = new("Bearer", ApiKey);
    }
}
