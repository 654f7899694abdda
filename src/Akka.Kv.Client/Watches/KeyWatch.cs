using System.Runtime.CompilerServices;

namespace Akka.Kv.Client.Watches;

/// <summary>Follows one key by long polls.</summary>
internal static class KeyWatch
{
    /// <summary>The nodes' default, which is within their limit.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(30);

    public static async IAsyncEnumerable<KvEntry?> FollowAsync(
        Ring ring, string key, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, ring.Closed);
        var reconnection = new Reconnection(ring);
        // By default well below the 10 s after which .NET's standard resilience handler cuts a request off.
        var wait = TimeSpan.FromTicks(Math.Min(ring.Timeouts.WatchIdle.Ticks / 2, LongestWait.Ticks));
        KvVersion? seen = null;
        for (var isFirst = true; ; isFirst = false)
        {
            var askedAt = ring.Clock.Now;
            var (isChanged, entry) = await reconnection
                .SendAsync(RequestFor(key, seen, isFirst ? TimeSpan.Zero : wait), Read, ended.Token)
                .ConfigureAwait(false);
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

        (bool IsChanged, KvEntry? Entry) Read(Answer answer) =>
            answer.Status == HttpStatusCode.NotModified ? (false, null) : (true, EntityRequests.EntryIn(answer, key));
    }

    private static Request RequestFor(string key, KvVersion? seen, TimeSpan wait)
    {
        var target = $"/v0/watch?id={Uri.EscapeDataString(key)}&seen={seen?.ToString() ?? "none"}";
        return new(HttpMethod.Get, $"{target}&wait={(long)wait.TotalMilliseconds}") { Wait = wait, Key = new(key) };
    }
}
