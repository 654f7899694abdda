using KvHistory;
using Xunit.Abstractions;

namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class FaultTests(SharedRing ring, ITestOutputHelper output)
{
    [Theory, Needs(Need.Time)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_history_is_linearizable_while_answers_are_lost_and_nodes_hang_and_die(bool autoBatch)
    {
        var options = ring.Options();
        options.AttemptTimeout = TimeSpan.FromSeconds(2);
        options.AutoBatch = autoBatch;
        var batches = new BatchCounter(new LosingAnswers());
        using var http = new HttpClient(batches);
        using var kv = new KvClient(options, http);
        using var stop = new CancellationTokenSource();
        // Only a crowd shares requests. As many keys as callers keep the checker's search small.
        var crowd = autoBatch ? 48 : 6;
        var recorder = new Recorder(kv, $"history-{crowd}/", keys: crowd);
        var callers = Task.WhenAll(Enumerable.Range(0, crowd).Select(caller => recorder.Run(caller, stop.Token)));
        try
        {
            await Progress();
            ring.Cluster[0].Pause();
            await Progress();
            ring.Cluster[0].Resume();
            await Progress();
            await ring.Cluster[1].Kill();
            await Progress();
        }
        finally
        {
            ring.Cluster[0].Resume();
            await stop.CancelAsync();
            await callers;
            if (!ring.Cluster[1].IsRunning)
                await ring.Cluster.Restart(ring.Cluster[1]);
        }

        output.WriteLine(string.Join(", ", recorder.History.CountBy(operation => operation.Outcome)));
        output.WriteLine($"{batches.Count} shared requests");
        Assert.Equal(autoBatch, batches.Count > 0);
        Assert.Empty(HistoryChecker.Objections(recorder.History));
        Assert.Contains(recorder.History, operation => operation.Outcome == Outcome.Unknown);

        Task Progress()
        {
            var goal = Acknowledged() + (50 * crowd);
            return Eventually.Holds(() => callers.IsFaulted || Acknowledged() >= goal, "more operations");
        }

        int Acknowledged() => recorder.History.Count(operation => operation.IsAcknowledged);
    }

    [Fact]
    public async Task Watches_a_listing_and_a_lease_outlive_the_node_that_served_them()
    {
        var doomed = ring.Cluster[2];
        var direct = ring.Client;
        var steering = new Steering { To = doomed.Url };
        using var http = new HttpClient(steering);
        using var kv = new KvClient(ring.Options(), http);
        await direct.BatchAsync(Enumerable.Range(0, 150).Select(i => KvOperation.Put($"outlive/{i:d3}", "old")));
        await using var changes = kv.WatchPrefixAsync("outlive/").GetAsyncEnumerator();
        await using var entries = kv.WatchAsync("outlive/000").GetAsyncEnumerator();
        await using var listing = kv.ListAsync("outlive/").GetAsyncEnumerator();
        await using var lease = await kv.AcquireLeaseAsync("outlive-lease", LeaseTests.Lasting);
        var copy = new Dictionary<string, string>();
        await Follow(changes, copy, () => copy.Count == 150);
        await entries.Next();
        await listing.Next();
        var deletion = entries.Next();

        await doomed.Kill();
        try
        {
            steering.To = null;
            var renewed = (await direct.GetAsync(lease.Key))!.Version;
            await direct.BatchAsync([KvOperation.Delete("outlive/000"), KvOperation.Put("outlive/149", "new")]);

            Assert.Null(await deletion);
            await Follow(changes, copy, () => copy.Count == 149 && copy["outlive/149"] == "new");
            for (var i = 1; i < 150; i++)
                Assert.Equal($"outlive/{i:d3}", (await listing.Next()).Key);
            await Eventually.Holds(
                () => direct.GetAsync(lease.Key), entry => entry!.Version > renewed, "a renewal", Clients.Patience);
            Assert.True(lease.IsHeld);
        }
        finally
        {
            await ring.Cluster.Restart(doomed);
        }
    }

    private static async Task Follow(
        IAsyncEnumerator<KvChange> changes, Dictionary<string, string> copy, Func<bool> isExpected)
    {
        while (true)
        {
            switch (await changes.Next())
            {
                case KvChange.Reset:
                    copy.Clear();
                    break;
                case KvChange.Put(var entry):
                    copy[entry.Key] = entry.AsText();
                    break;
                case KvChange.Delete(var key):
                    copy.Remove(key);
                    break;
                case KvChange.Synced when isExpected():
                    return;
            }
        }
    }

    /// <summary>Loses every 25th answer, and only after others, so that a repeated write would undo theirs.</summary>
    private sealed class LosingAnswers() : DelegatingHandler(new SocketsHttpHandler())
    {
        private int _answers;

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            var number = Interlocked.Increment(ref _answers);
            if (number % 25 != 0)
                return response;
            response.Dispose();
            await Eventually.Holds(
                () => Volatile.Read(ref _answers) > number + 15 || cancellationToken.IsCancellationRequested, "others");
            throw new HttpRequestException("The answer was lost");
        }
    }

    /// <summary>Sends all requests to one node while it is told to.</summary>
    private sealed class Steering() : DelegatingHandler(new SocketsHttpHandler())
    {
        public Uri? To { get; set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (To is { } node)
                request.RequestUri = new(node, request.RequestUri!.PathAndQuery);
            return base.SendAsync(request, cancellationToken);
        }
    }
}
