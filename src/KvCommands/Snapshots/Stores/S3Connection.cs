using Akka.Kv.Client.Transport.Http;
using Amazon.S3;

namespace KvCommands.Snapshots.Stores;

/// <summary>
/// Bounds the waits of the SDK's client, and repeats its calls through an outage. The SDK itself repeats a request only
/// for a few seconds, and a download that breaks off not at all.
/// </summary>
/// <param name="timeout">How long one attempt may make no progress.</param>
/// <param name="retryTimeout">How long a call is repeated, from its first failure.</param>
internal sealed class S3Connection(
    AmazonS3Client client, TimeSpan timeout, TimeSpan retryTimeout, Action<string> note, TimeProvider time)
        : IDisposable
{
    public static readonly TimeSpan DefaultRetryTimeout = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(5);

    /// <param name="what">Follows "Cannot" in a message.</param>
    /// <param name="send">May be run again.</param>
    /// <exception cref="StoreFailure">The call has failed.</exception>
    public T Call<T>(string what, Func<S3Call, Task<T>> send)
    {
        long? firstFailure = null;
        for (var pause = FirstPause; ; pause = pause * 2 < LongestPause ? pause * 2 : LongestPause)
        {
            try
            {
                return Attempt(what, send);
            }
            catch (StoreFailure e) when (e.Trouble == StoreTrouble.Outage)
            {
                if (firstFailure is null)
                    note($"{e.Message} Trying again for up to {retryTimeout.TotalSeconds:0.###} s.");
                var spent = time.GetElapsedTime(firstFailure ??= time.GetTimestamp());
                if (spent >= retryTimeout)
                {
                    throw new StoreFailure(
                        e.Trouble,
                        $"{e.Message} Gave up after {spent.TotalSeconds:0} s. "
                        + "Check the store and --s3-endpoint, or raise --timeout.",
                        e);
                }
            }

            using var timer = new PeriodicTimer(pause, time);
            timer.WaitForNextTickAsync().AsTask().GetAwaiter().GetResult();
        }
    }

    public void Dispose() => client.Dispose();

    private T Attempt<T>(string what, Func<S3Call, Task<T>> send)
    {
        // The SDK documents no timeout for asynchronous calls.
        using var silence = new CancellationTokenSource(timeout, time);
        try
        {
            return send(new(client, () => Prolong(silence), silence.Token)).GetAwaiter().GetResult();
        }
        catch (Exception e)
        {
            // The SDK lets the exceptions of its parsers through, so an odd answer can end in any type.
            var (trouble, why) = silence.IsCancellationRequested
                ? (StoreTrouble.Outage, $"no progress in {timeout.TotalSeconds:0.###} s.")
                : S3Failures.Judge(e);
            throw new StoreFailure(trouble, $"Cannot {what}{Route()}: {why}", e);
        }
    }

    private string Route() => Uri.TryCreate(client.Config.ServiceURL, UriKind.Absolute, out var endpoint)
        ? OutgoingProxy.Mention(endpoint)
        : "";

    private void Prolong(CancellationTokenSource silence)
    {
        try
        {
            silence.CancelAfter(timeout);
        }
        catch (ObjectDisposedException)
        {
            // The SDK reports an upload's progress from a thread of its own, sometimes after the call has ended.
        }
    }
}

/// <param name="Progressed">Restarts the wait that ends in <paramref name="Cancellation"/>.</param>
internal sealed record S3Call(AmazonS3Client Client, Action Progressed, CancellationToken Cancellation);
