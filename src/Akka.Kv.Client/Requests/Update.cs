namespace Akka.Kv.Client;

/// <summary>
/// Read, change, and write if nobody else has; again until that succeeds. After a conflict, a client's updates of the
/// key take turns.
/// </summary>
internal sealed class Update(Ring ring, string key, Func<KvEntry?, byte[]?> change, TimeSpan? ttl)
{
    /// <summary>True within an update that has a turn. Another that waited there could wait for itself.</summary>
    private static readonly AsyncLocal<bool> IsInTurn = new();

    private readonly EntityRequests _requests = new(ring, quorum: "");
    private KeyQueues.Place? _place;
    private bool _isChanging;

    public async Task<KvEntry?> RunAsync(CancellationToken cancellationToken)
    {
        if (IsInTurn.Value)
            return await RepeatAsync(made: 0, cancellationToken).ConfigureAwait(false);
        // A newcomer that went ahead of a queue could starve it.
        if (ring.UpdateQueues.Has(Utf8.CheckKey(key)))
            return await RepeatInTurnAsync(made: 0, cancellationToken).ConfigureAwait(false);
        return await TryOnceAsync(cancellationToken).ConfigureAwait(false) is (true, var written)
            ? written
            : await RepeatInTurnAsync(made: 1, cancellationToken).ConfigureAwait(false);
    }

    private async Task<KvEntry?> RepeatInTurnAsync(int made, CancellationToken cancellationToken)
    {
        using var place = _place = ring.UpdateQueues.Join(key);
        await place.WaitAsync(cancellationToken).ConfigureAwait(false);
        IsInTurn.Value = true;
        try
        {
            return await RepeatAsync(made, cancellationToken).ConfigureAwait(false);
        }
        // What the user's function throws says nothing of the other updates.
        catch (KvUnavailableException e) when (!_isChanging)
        {
            place.FailOthers(e);
            throw;
        }
    }

    private Task<KvEntry?> RepeatAsync(int made, CancellationToken cancellationToken) =>
        new ConflictRetry(ring.Clock, ring.Timeouts.Call, "the key") { Made = made }
            .RunAsync(() => TryOnceAsync(cancellationToken), cancellationToken);

    private async Task<(bool IsApplied, KvEntry? Written)> TryOnceAsync(CancellationToken cancellationToken)
    {
        // Each request has its whole time. One that the update's deadline cut short would have no outcome.
        var current = await _requests.GetAsync(key, ring.NewDeadline(), cancellationToken).ConfigureAwait(false);
        if (Change(current) is not { } value)
            return (current is null || await TryDeleteAsync(current, cancellationToken).ConfigureAwait(false), null);
        var written = await TryPutAsync(current, value, cancellationToken).ConfigureAwait(false);
        return (written is not null, written);
    }

    /// <summary>A function that outlasts the timeout loses its turn, since it may be waiting for a later one.</summary>
    private byte[]? Change(KvEntry? current)
    {
        using var expiry = _place is { } place
            ? ring.Clock.Provider.CreateTimer(_ => place.Dispose(), null, ring.Timeouts.Call, Timeout.InfiniteTimeSpan)
            : null;
        _isChanging = true;
        var value = change(current);
        _isChanging = false;
        return value;
    }

    private async Task<bool> TryDeleteAsync(KvEntry current, CancellationToken cancellationToken) =>
        (await _requests.DeleteAsync(key, KvCondition.Unchanged(current), ring.NewDeadline(), cancellationToken)
            .ConfigureAwait(false)).IsApplied;

    /// <returns>Null if the key has changed.</returns>
    private async Task<KvEntry?> TryPutAsync(KvEntry? current, byte[] value, CancellationToken cancellationToken)
    {
        var (result, expiresAt) = await _requests.ReplaceAsync(
            key, value, KvCondition.Unchanged(current), ttl, ring.NewDeadline(), cancellationToken)
            .ConfigureAwait(false);
        return result is { IsApplied: true, Version: { } version }
            ? new(key, value, version, Expiry.FromUnixMilliseconds(expiresAt))
            : null;
    }
}
