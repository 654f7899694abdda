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
    private int _writes;
    private bool _hasLostInTurn;
    private TimeSpan _excused;

    public async Task<KvEntry?> RunAsync(CancellationToken cancellationToken)
    {
        if (IsInTurn.Value)
        {
            return await RepeatAsync(() => TryOnceAsync(givesWay: false, cancellationToken), cancellationToken)
                .ConfigureAwait(false);
        }

        return await TryOnceAsync(givesWay: true, cancellationToken).ConfigureAwait(false) is (true, var written)
            ? written
            : await RepeatInTurnAsync(cancellationToken).ConfigureAwait(false);
    }

    private async Task<KvEntry?> RepeatInTurnAsync(CancellationToken cancellationToken)
    {
        _place = ring.UpdateQueues.Join(key);
        try
        {
            // The update's time begins with its first turn.
            await _place.WaitAsync(cancellationToken).ConfigureAwait(false);
            IsInTurn.Value = true;
            return await RepeatAsync(() => TryInTurnAsync(_place, cancellationToken), cancellationToken)
                .ConfigureAwait(false);
        }
        finally
        {
            _place.Dispose();
        }
    }

    private Task<KvEntry?> RepeatAsync(Func<Task<(bool, KvEntry?)>> attempt, CancellationToken cancellationToken) =>
        new ConflictRetry(ring.Clock, ring.Timeouts.Call, "the key") { Made = _writes, Excused = () => _excused }
            .RunAsync(attempt, cancellationToken);

    private async Task<(bool IsApplied, KvEntry? Written)> TryInTurnAsync(
        KeyQueues.Place place, CancellationToken cancellationToken)
    {
        await place.WaitAsync(cancellationToken).ConfigureAwait(false);
        if (_hasLostInTurn)
            _excused += place.FruitfulWait();
        try
        {
            if (await TryOnceAsync(givesWay: false, cancellationToken).ConfigureAwait(false) is (true, var written))
            {
                place.NoteSuccess();
                return (true, written);
            }
        }
        // What the user's function throws says nothing of the other updates.
        catch (KvUnavailableException e) when (!_isChanging)
        {
            place.FailOthers(e);
            throw;
        }

        // To the back, since a quicker update may win where this one keeps losing.
        _hasLostInTurn = true;
        _place = ring.UpdateQueues.Join(key);
        place.Dispose();
        return (false, null);
    }

    private async Task<(bool IsApplied, KvEntry? Written)> TryOnceAsync(
        bool givesWay, CancellationToken cancellationToken)
    {
        var current = await ReadAsync(cancellationToken).ConfigureAwait(false);
        var value = Change(current);
        if (value is null && current is null)
            return (true, null);
        // A newcomer that wrote ahead of a queue could starve it.
        if (givesWay && ring.UpdateQueues.Has(key))
            return (false, null);
        _writes++;
        _place?.Share(null);
        var askedAt = ring.Clock.Now;
        var written = value is null ? null : await TryPutAsync(current, value, cancellationToken).ConfigureAwait(false);
        var isApplied = value is null
            ? await TryDeleteAsync(current!, cancellationToken).ConfigureAwait(false)
            : written is not null;
        if (isApplied)
            _place?.Share(new(written, askedAt));
        return (isApplied, written);
    }

    /// <summary>With a read in each turn, a queue could drain more slowly than its updates run without one.</summary>
    private async Task<KvEntry?> ReadAsync(CancellationToken cancellationToken)
    {
        if (_place?.LastSighting() is { } sighting)
            return sighting.Entry;
        var askedAt = ring.Clock.Now;
        // Each request has its whole time. One that the update's deadline cut short would have no outcome.
        var current = await _requests.GetAsync(key, ring.NewDeadline(), cancellationToken).ConfigureAwait(false);
        _place?.Share(new(current, askedAt));
        return current;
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
