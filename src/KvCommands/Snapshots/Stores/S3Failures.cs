using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Kv.Client.Transport.Http;
using Amazon.Runtime;

namespace KvCommands.Snapshots.Stores;

/// <summary>Tells what an exception of the SDK means.</summary>
internal static class S3Failures
{
    /// <summary>The SDK may quote a whole answer, such as a proxy's web page.</summary>
    private const int MaxQuoteLength = 400;

    private const string CheckOptions = "Check the store, --s3-endpoint and --s3-region.";

    /// <returns>Its kind, and the cause to follow a colon. Except in an outage, that ends with what to do.</returns>
    public static (StoreTrouble Trouble, string Why) Judge(Exception failure)
    {
        var causes = CausesOf(failure).ToList();
        var root = OneLine(causes[^1]);
        // Its text names the host, unlike that of its cause.
        if (failure is HttpRequestException { InnerException: SocketException })
            return (StoreTrouble.Outage, $"{OneLine(failure)}.");
        if (causes.Exists(cause => cause is IOException or SocketException))
            return (StoreTrouble.Outage, $"{root}.");
        if (causes.Exists(cause => cause is AuthenticationException))
        {
            return (StoreTrouble.Refusal, $"{root}. Check --s3-endpoint. "
                + "If the store's certificate is from a private CA, name that with --s3-ca.");
        }

        return failure switch
        {
            AmazonServiceException { StatusCode: >= HttpStatusCode.Ambiguous } answer => JudgeAnswer(answer),
            // An error can follow the status 200, which Amazon sends before it has done the work.
            AmazonServiceException { ErrorCode: "InternalError" or "SlowDown" } =>
                (StoreTrouble.Outage, $"{OneLine(failure)}."),
            HttpRequestException or TimeoutException => (StoreTrouble.Outage, $"{root}."),
            AmazonClientException => (StoreTrouble.Refusal, $"{OneLine(failure)}. {CheckOptions}"),
            _ => (StoreTrouble.Refusal, $"the answer is not one of S3 ({root}). {CheckOptions}"),
        };
    }

    public static string OneLine(Exception failure)
    {
        var text = OutgoingProxy.WithoutPassword(failure.Message);
        return text[..Math.Min(text.Length, MaxQuoteLength)].ReplaceLineEndings(" ").TrimEnd(' ', '.');
    }

    private static (StoreTrouble, string) JudgeAnswer(AmazonServiceException answer)
    {
        var status = (int)answer.StatusCode;
        var code = answer.ErrorCode ?? "";
        var said = $"{OneLine(answer)} ({$"{status} {code}".TrimEnd()}).";
        if (status == 507 || code.Contains("Quota", StringComparison.Ordinal))
            return (StoreTrouble.Full, $"{said} Make room in the bucket, or keep fewer snapshots.");
        if (status is 408 or 429 or (>= 500 and not 501) || code is "RequestTimeout" or "OperationAborted")
            return (StoreTrouble.Outage, said);
        var advice = code switch
        {
            // Each provider has its own code for this, but their texts agree.
            _ when code == "SecondLevelDomainForbidden"
                || answer.Message.Contains("virtual", StringComparison.OrdinalIgnoreCase) =>
                "The store refuses path style. Use --s3-addressing virtual.",
            "NoSuchBucket" => "Create the bucket first, or check --s3-addressing.",
            "InvalidObjectState" => "The object is archived. Have the store restore it first.",
            "RequestTimeTooSkewed" => "Correct this machine's clock.",
            _ => null,
        };
        // Amazon answers 400 to temporary credentials that have expired.
        return advice is null && (status is 401 or 403 || code is "ExpiredToken" or "InvalidToken")
            ? (StoreTrouble.Denial, $"{said} Check the credentials, and their permissions for the bucket.")
            : (StoreTrouble.Refusal, $"{said} {advice ?? CheckOptions}");
    }

    private static IEnumerable<Exception> CausesOf(Exception failure)
    {
        for (var cause = failure; cause is not null; cause = cause.InnerException)
            yield return cause;
    }
}
