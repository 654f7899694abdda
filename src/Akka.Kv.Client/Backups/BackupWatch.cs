using System.Runtime.CompilerServices;
using Akka.Kv.Client.Watches;

namespace Akka.Kv.Client.Backups;

/// <summary>The watch of a follower: changes without the keys that a snapshot has, and cuts.</summary>
internal static class BackupWatch
{
    /// <summary>
    /// Cuts without a view do not wait for the follower, and queue up behind a slow one. A cut that is read so soon
    /// after the last one was dealt with has waited, and is left out.
    /// </summary>
    private static readonly TimeSpan Queued = TimeSpan.FromSeconds(1);

    /// <summary>Reconnects and resumes as <see cref="KvClient.WatchPrefixAsync"/> does.</summary>
    /// <param name="position">Of a <see cref="BackupEvent.Synced"/>; null = begin with a reset.</param>
    /// <exception cref="KvRefusedException">Also if all nodes are too old for it.</exception>
    public static async IAsyncEnumerable<BackupEvent> WatchForBackupAsync(
        this KvClient client, string prefix, string? position,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var ring = client.Ring;
        var request = PrefixWatch.RequestFor(Utf8.CheckPrefix(prefix));
        request = request with { Target = $"{request.Target}&backup=1", LastEventId = position, IsStrict = true };
        BackupCut? last = null;
        var queuedUntil = TimeSpan.MinValue;
        await foreach (var (change, id, node) in
            PrefixWatch.ReadAsync(ring, request, cancellationToken).ConfigureAwait(false))
        {
            if (change is not KvChange.Synced synced)
            {
                yield return EventOf(change);
                continue;
            }

            var cut = synced.Cut is { } sent && (sent.View is not null || ring.Clock.Now >= queuedUntil)
                ? new BackupCut(ring, prefix, sent, node)
                : null;
            yield return new BackupEvent.Synced(id!, cut);
            if (cut is not null)
                (last, queuedUntil) = (cut, ring.Clock.Now + Queued);
            // The node opens no further view until this one is closed.
            if (last is not null)
                await last.CloseAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    private static BackupEvent EventOf(KvChange change) => change switch
    {
        KvChange.Put put => new BackupEvent.Change(put.Entry.Key, put.Entry),
        KvChange.Delete delete => new BackupEvent.Change(delete.Key, null),
        _ => new BackupEvent.Reset(),
    };
}
