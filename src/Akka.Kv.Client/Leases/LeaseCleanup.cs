using System.Diagnostics;

namespace Akka.Kv.Client.Leases;

/// <summary>Frees the key of a contender that has gone, also after an outage, or if its write arrives late.</summary>
internal sealed class LeaseCleanup(Ring ring, LeaseRecord record, Lookout lookout)
{
    private readonly Func<Ring> _openStandIn = ring.ReserveStandIn();

    /// <summary>Removes the entry. What is left to do after that goes on in the background.</summary>
    /// <exception cref="KvException">The key may still be taken. That is logged.</exception>
    public async Task FreeAsync()
    {
        try
        {
            await RemoveAsync().ConfigureAwait(false);
        }
        catch (Exception e)
        {
            ring.Log.LeaseNotReleased(record.Key, e.Message);
            throw;
        }
        finally
        {
            lookout.MayComeBack();
            _ = SweepAsync();
        }
    }

    private async Task RemoveAsync()
    {
        try
        {
            await record.RemoveAsync(ring, isUrgent: true).ConfigureAwait(false);
        }
        catch (Exception e) when (e is ObjectDisposedException or OperationCanceledException
            && ring.Closed.IsCancellationRequested)
        {
            // The client could not free the key as it closed: only the holder knows when it has stopped.
            using var standIn = _openStandIn();
            await record.RemoveAsync(standIn, isUrgent: true).ConfigureAwait(false);
        }
    }

    private async Task SweepAsync()
    {
        Activity.Current = null;
        var until = record.GoneBy;
        for (var round = 1; record.MayExist && ring.Clock.Now < until; round++)
        {
            try
            {
                await ring.PauseAsync(Backoff.AfterFailures(round), ring.Closed).ConfigureAwait(false);
                await record.RemoveAsync(ring, isUrgent: false).ConfigureAwait(false);
            }
            catch (Exception e) when (e is KvException or OperationCanceledException or ObjectDisposedException)
            {
                ring.Log.LeaseNotSwept(record.Key, e.Message);
                if (e is not KvUnavailableException)
                    return;
            }
        }
    }
}
