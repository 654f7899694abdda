using System.Net;
using Amazon.Runtime;

namespace KvCommands.Tests.Snapshots;

/// <summary>Adds a bucket, which the real SDK reaches over loopback.</summary>
public abstract class S3Test : SnapshotTest, IAsyncLifetime
{
    private readonly SkippingClock _clock = SkippingClock.ForPeriodicTimers();

    internal FakeBucket Bucket { get; } = new();

    internal S3Address Address => S3Address.Parse("s3://bucket/kv", Bucket.Url, region: null, addressing: null);

    /// <summary>The sum of the pauses between attempts, none of which takes real time.</summary>
    internal TimeSpan Waited => _clock.GetUtcNow() - _clock.Start;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Bucket.DisposeAsync();

    internal S3Store Open(S3Address? address = null, WebProxy? proxy = null, int timeoutMs = 60_000)
    {
        var config = S3Setup.Configure(address ??= Address);
        // The SDK pauses in real time.
        (config.MaxErrorRetry, config.MaxStaleConnectionRetries) = (0, 0);
        config.SetWebProxy(proxy);
        return new(address, new(
            new(new BasicAWSCredentials("id", "key"), config),
            TimeSpan.FromMilliseconds(timeoutMs), S3Connection.DefaultRetryTimeout, Said.WriteLine, _clock));
    }
}
