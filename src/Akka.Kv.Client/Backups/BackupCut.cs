using System.Runtime.CompilerServices;
using Akka.Kv.Client.Views;

namespace Akka.Kv.Client.Backups;

/// <summary>
/// A cut between transactions. A snapshot, the changes up to the cut and then its images are a point, if the snapshot
/// was complete before the images were listed. docs/design/archive.md says why.
/// </summary>
/// <param name="node">The watch's node, which is known to list images.</param>
internal sealed class BackupCut(Ring ring, string prefix, WireCut cut, Node node)
{
    private static readonly ListingForm<BackupEvent.Change> Images = new("values=1&images=1", ImagesIn);

    private readonly CancellationToken _leaving = ring.Identity.Leaving;
    private bool _isClosed = cut.View is null;

    /// <summary>A ring time before the view opened.</summary>
    public DateTimeOffset CompleteUntil { get; } = DateTimeOffset.FromUnixTimeMilliseconds(cut.CompleteUntil);

    /// <summary>Lists the corrections, one for each key and in no order. Then it closes the view.</summary>
    /// <exception cref="KvException">The cut does not hold, or cannot be read.</exception>
    public async IAsyncEnumerable<BackupEvent.Change> ListImagesAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (cut.View is null)
        {
            await RequireNoTransactionsAsync(cancellationToken).ConfigureAwait(false);
            yield break;
        }

        var listing = new Listing<BackupEvent.Change>(ring, prefix, Images, cut.View) { PreferredNode = node };
        await foreach (var image in listing.ReadAsync(after: null, cancellationToken).ConfigureAwait(false))
            yield return image;
        await CloseAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Closes the view unless that is done. If no node can, it stays open until the next call.</summary>
    /// <exception cref="KvRefusedException">The API key may no longer close it.</exception>
    public async Task CloseAsync(CancellationToken cancellationToken)
    {
        if (_isClosed)
            return;
        try
        {
            var close = ViewCalls.RequestFor(HttpMethod.Delete, cut.View!) with { PreferredNode = node };
            await ViewCalls.RepeatAsync(ring, close, ring.NewDeadline(), cancellationToken).ConfigureAwait(false);
            _isClosed = true;
        }
        catch (KvUnavailableException)
        {
            // What was listed is right all the same, and the watch calls again.
        }
    }

    /// <summary>A page of ordinary entries must not pass for images, which would make a wrong backup.</summary>
    private static BackupEvent.Change[] ImagesIn(WirePage page) =>
    [
        .. (page.Absent ?? throw new InvalidDataException("It is too old to list images"))
            .Select(key => new BackupEvent.Change(key, null)),
        .. page.Entries.Select(entry => new BackupEvent.Change(entry.Key, entry.ToEntry())),
    ];

    private async Task RequireNoTransactionsAsync(CancellationToken cancellationToken)
    {
        var opener = new ViewOpener(ring, prefix, retryTimeout: TimeSpan.Zero, note: static _ => { })
        {
            IsForBackup = true,
        };
        if (await opener.OpenAsync(cancellationToken).ConfigureAwait(false) is { } view)
        {
            await view.DisposeAsync().ConfigureAwait(false);
            throw new KvUnavailableException("The ring has begun to write transactions, so this point needed a view.");
        }

        if (_leaving.IsCancellationRequested)
            throw new KvUnavailableException("The ring was replaced before this point was confirmed.");
    }
}
