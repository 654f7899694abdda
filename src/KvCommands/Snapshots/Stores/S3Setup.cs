using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Kv.Client.Transport.Http;
using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.Credentials;
using Amazon.S3;

namespace KvCommands.Snapshots.Stores;

/// <summary>Sets up the SDK's client for Amazon's S3 and for compatible stores.</summary>
internal static class S3Setup
{
    /// <param name="rereadsKeys">
    /// For a command that outlives its keys. It costs the requests that meet their file while it is missing or empty.
    /// </param>
    /// <exception cref="IOException">There are no credentials, or the SDK rejects its settings.</exception>
    /// <exception cref="CommandFailure">The CA's file is unusable.</exception>
    public static AmazonS3Client Connect(S3Address address, bool rereadsKeys)
    {
        try
        {
            var config = Configure(address);
            var credentials = FindCredentials();
            // Without credentials of its own, a client looks them up for each request, and so notices a changed file.
            return rereadsKeys ? new(config) : new(credentials, config);
        }
        catch (AmazonClientException e)
        {
            throw new IOException($"Cannot use S3: {S3Failures.OneLine(e)}. Check --s3-endpoint and --s3-region.", e);
        }
    }

    public static AmazonS3Config Configure(S3Address address)
    {
        var config = new AmazonS3Config
        {
            // Compatible stores reject the checksums that the SDK adds by default. The manifest has its own.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            ForcePathStyle = address.IsPathStyle,
            HttpClientFactory = new HttpClients(address.AuthorityFile is { } file ? Trusting(file) : null),
        };
        if (address.Endpoint is { } endpoint)
        {
            // Setting RegionEndpoint would clear the URL.
            config.ServiceURL = endpoint.AbsoluteUri;
            config.AuthenticationRegion = address.Region ?? "us-east-1";
        }
        else if (address.Region is { } region)
        {
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        }

        return config;
    }

    private static AWSCredentials FindCredentials()
    {
        try
        {
            var credentials = DefaultAWSCredentialsIdentityResolver.GetCredentials();
            // The last source of the chain, the machine's role, fails only when it is used.
            _ = credentials.GetCredentials() ?? throw new AmazonClientException("No source has any.");
            return credentials;
        }
        catch (Exception e)
        {
            // Each source has exceptions of its own, without a common base.
            throw new IOException(
                "Found no usable credentials for S3. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE. "
                + $"The AWS SDK reports: {e.Message.ReplaceLineEndings(" ").TrimEnd()}", e);
        }
    }

    private static X509ChainPolicy Trusting(string file)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        try
        {
            policy.CustomTrustStore.ImportFromPemFile(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException
            or ArgumentException)
        {
            throw CommandFailure.Usage($"Cannot read the store's CA in '{file}': {e.Message} Check --s3-ca.");
        }

        return policy.CustomTrustStore.Count > 0 ? policy : throw CommandFailure.Usage(
            $"'{file}' holds no PEM certificate. Give --s3-ca that of the store's CA.");
    }

    private sealed class HttpClients(X509ChainPolicy? trust) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig)
        {
            var sockets = new SocketsHttpHandler
            {
                // The SDK follows redirects itself.
                AllowAutoRedirect = false,
                Proxy = clientConfig.GetWebProxy() ?? (IWebProxy)new OutgoingProxy(),
                SslOptions = { CertificateChainPolicy = trust },
            };
            return new(new WithoutETags(sockets)) { Timeout = Timeout.InfiniteTimeSpan };
        }
    }

    /// <summary>Whatever its settings, the SDK takes a download's ETag for an MD5, which it need not be.</summary>
    private sealed class WithoutETags(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var answer = await base.SendAsync(request, cancellationToken);
            answer.Headers.Remove("ETag");
            return answer;
        }
    }
}
