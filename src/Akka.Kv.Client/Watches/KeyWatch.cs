using System.Runtime.CompilerServices;

namespace Akka.Kv.Client.Watches;

/// <summary>Follows one key by long polls.</summary>
internal static class KeyWatch
{
    /// <summary>The nodes' default, which is within their limit.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(30);

    /// <param name="mayRead">A poll that fails is replaced by a read, whose own failure ends the watch.</param>
    public static async IAsyncEnumerable<KvEntry?> FollowAsync(
        Ring ring, string key, bool mayRead, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, ring.Closed);
        var reconnection = new Reconnection(ring);
        // By default well below the 10 s after which .NET's standard resilience handler cuts a request off.
        var wait = TimeSpan.FromTicks(Math.Min(ring.Timeouts.WatchIdle.Ticks / 2, LongestWait.Ticks));
        KvVersion? seen = null;
        var failures = 0;
        for (var isFirst = true; ; isFirst = false)
        {
            var askedAt = ring.Clock.Now;
            var poll = RequestFor(key, seen, isFirst ? TimeSpan.Zero : wait);
            var sending = mayRead ? PollOrReadAsync(poll) : reconnection.SendAsync(poll, Read, ended.Token);
            var (isChanged, entry) = await sending.ConfigureAwait(false);
            if (isChanged || isFirst)
            {
                reconnection.Succeeded();
                seen = entry?.Version;
                yield return entry;
            }
            else if (ring.Clock.Now - askedAt < wait / 2)
            {
                // A stopping node answers at once.
                await reconnection.PauseAsync(ended.Token).ConfigureAwait(false);
            }
        }

        async Task<(bool, KvEntry?)> PollOrReadAsync(Request poll)
        {
            try
            {
                var once = ring.NewDeadline() with { TriesOnce = true };
                var state = await Tracing.TraceAsync("watch", () => ring.SendAsync(poll, Read, once, ended.Token))
                    .ConfigureAwait(false);
                failures = 0;
                return state;
            }
            catch (KvUnavailableException)
            {
                await ring.PauseAsync(Backoff.AfterFailures(++failures), ended.Token).ConfigureAwait(false);
                var requests = new EntityRequests(ring, quorum: "");
                return (true, await requests.GetAsync(key, ring.NewDeadline(), ended.Token).ConfigureAwait(false));
            }
        }

        (bool IsChanged, KvEntry? Entry) Read(Answer answer) =>
            answer.Status == HttpStatusCode.NotModified ? (false, null) : (true, EntityRequests.EntryIn(answer, key));
    }

    private static Request RequestFor(string key, KvVersion? seen, TimeSpan wait)
    {
        var target = $"/v0/watch?id={Uri.EscapeDataString(key)}&seen={seen?.ToString() ?? "none"}";
        return new(HttpMethod.Get, $"{target}&wait={(long)wait.TotalMilliseconds}") { Wait = wait, Key = new(key) };
    }
}
