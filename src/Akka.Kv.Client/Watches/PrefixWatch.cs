using System.Runtime.CompilerServices;

namespace Akka.Kv.Client.Watches;

/// <summary>Follows a prefix through one stream after another, each resuming where the last one stopped.</summary>
internal static class PrefixWatch
{
    public static async IAsyncEnumerable<KvChange> FollowAsync(
        Ring ring, string prefix, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var isSynced = false;
        await foreach (var (change, _, _) in
            ReadAsync(ring, RequestFor(prefix), cancellationToken).ConfigureAwait(false))
        {
            var isHeartbeat = isSynced && change is KvChange.Synced;
            isSynced = change is KvChange.Synced;
            if (!isHeartbeat)
                yield return change;
        }
    }

    public static Request RequestFor(string prefix) =>
        new(HttpMethod.Get, $"/v0/watch?prefix={Uri.EscapeDataString(prefix)}") { IsStream = true };

    /// <summary>Yields every event, with its id and the node that has sent it.</summary>
    public static async IAsyncEnumerable<(KvChange Change, string? Id, Node Node)> ReadAsync(
        Ring ring, Request request, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, ring.Closed);
        var reconnection = new Reconnection(ring);
        var leaving = ring.Identity.Leaving;
        while (true)
        {
            var answer = await reconnection.SendAsync(request, EventStream.Check, ended.Token).ConfigureAwait(false);
            using var response = answer.Response;
            var events = await EventStream.OpenAsync(ring, answer, ended.Token).ConfigureAwait(false);
            await using var closing = events.ConfigureAwait(false);
            while (await events.NextAsync().ConfigureAwait(false) is var (change, id)
                && !leaving.IsCancellationRequested)
            {
                request = id is null ? request : request with { LastEventId = id };
                yield return (change, id, answer.Node);
                if (change is KvChange.Synced)
                    reconnection.Succeeded();
                else if (change is KvChange.Put)
                    reconnection.Progressed();
            }

            // A position in one ring means nothing in another, and a stream without one begins with a reset.
            if (leaving.IsCancellationRequested)
                (request, leaving) = (request with { LastEventId = null }, ring.Identity.Leaving);
            else
                await reconnection.InterruptedAsync(answer.Node, events.End, ended.Token).ConfigureAwait(false);
        }
    }
}
