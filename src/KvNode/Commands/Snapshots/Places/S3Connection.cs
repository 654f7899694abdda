using System.Net;
using System.Net.Sockets;
using System.Xml;
using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.Credentials;
using Amazon.S3;

namespace KvNode.Commands.Snapshots.Places;

/// <summary>Sets up the SDK's client, bounds its waits, and turns its failures into messages.</summary>
/// <param name="patience">How long a call may make no progress.</param>
internal sealed class S3Connection(S3Address address, TimeSpan patience, TimeProvider time) : IDisposable
{
    private const int MaxAttempts = 3;

    private AmazonS3Client? _client;

    /// <param name="what">Follows "Cannot" in a message.</param>
    /// <param name="send">May be run again.</param>
    /// <exception cref="IOException">The call has failed.</exception>
    public T Call<T>(string what, Func<S3Call, Task<T>> send)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                _client ??= new(FindCredentials(), Configure());
                // The SDK documents no timeout for asynchronous calls.
                using var silence = new CancellationTokenSource(patience, time);
                return send(new(_client, () => Prolong(silence), silence.Token)).GetAwaiter().GetResult();
            }
            catch (IOException) when (attempt < MaxAttempts)
            {
                // The SDK repeats a failed request, but not a download that breaks off.
            }
            catch (Exception e) when (e is AmazonServiceException or AmazonClientException or HttpRequestException
                or IOException or SocketException or OperationCanceledException or TimeoutException or XmlException)
            {
                throw new IOException($"Cannot {what}: {Explain(e)}", e);
            }
        }
    }

    public void Dispose() => _client?.Dispose();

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
            throw new AmazonClientException(
                "found no usable credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE. "
                + $"The AWS SDK reports: {OneLine(e)}", e);
        }
    }

    private static string OneLine(Exception failure) => failure.Message.ReplaceLineEndings(" ").TrimEnd(' ', '.');

    private void Prolong(CancellationTokenSource silence)
    {
        try
        {
            silence.CancelAfter(patience);
        }
        catch (ObjectDisposedException)
        {
            // The SDK reports an upload's progress from a thread of its own, sometimes after the call has ended.
        }
    }

    private AmazonS3Config Configure()
    {
        var config = new AmazonS3Config
        {
            // Compatible stores reject the checksums that the SDK adds by default. The manifest has its own.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
        };
        if (address.Endpoint is { } endpoint)
        {
            // Setting RegionEndpoint would clear the URL.
            (config.ServiceURL, config.ForcePathStyle) = (endpoint.AbsoluteUri, true);
            config.AuthenticationRegion = address.Region ?? "us-east-1";
        }
        else if (address.Region is { } region)
        {
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        }

        return config;
    }

    private string Explain(Exception failure) => failure switch
    {
        OperationCanceledException or TimeoutException =>
            $"no answer in {patience.TotalSeconds:0.###} s. Check --s3-endpoint, or raise --timeout.",
        AmazonS3Exception { ErrorCode: "NoSuchBucket" } => $"there is no bucket {address.Bucket}. Create it first.",
        AmazonServiceException { StatusCode: HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized } =>
            $"{OneLine(failure)}. Check the credentials, and their permissions for the bucket.",
        AmazonClientException { InnerException: not null } => $"{OneLine(failure)}.",
        _ => $"{OneLine(failure is HttpRequestException ? failure.GetBaseException() : failure)}. "
            + "Check the store, --s3-endpoint and --s3-region.",
    };
}

/// <param name="Progressed">Restarts the wait that ends in <paramref name="Cancellation"/>.</param>
internal sealed record S3Call(AmazonS3Client Client, Action Progressed, CancellationToken Cancellation);
