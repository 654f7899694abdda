namespace KvNode.Watches;

/// <summary>
/// Finds, a page at a time, the keys that a stream has not taken from the shared polls: in the members' logs where they
/// reach back far enough, and else by a listing, after which the listed members are followed.
/// </summary>
internal sealed class Backfill(BackfillContext stream, ClientCopy copy, bool isCopyEmpty)
{
    private const int MaxPauseSeconds = 60;

    private readonly WatchSources _sources = stream.Sources;
    private bool _isCopyEmpty = isCopyEmpty;
    private bool _isFetching;
    private TimeSpan _logsPausedUntil;
    private ListingBackfill? _listing;

    /// <summary>The listings in a row that have left a member unfollowed, and when the last one ended.</summary>
    private (int Count, TimeSpan At) _tried;

    /// <summary>The members whose reports up to the listing's end are in this round, or were read before it.</summary>
    private HashSet<WatchSource>? _drained;

    public bool MustReset { get; private set; }

    public bool AwaitsPoll => _listing is { IsDone: true };

    /// <summary>
    /// Whether reported keys must wait. The first listing relies on the client having none of the keys to come, and a
    /// backlog that grows would repeat them.
    /// </summary>
    public bool GoesFirst => IsFillingCopy || HasBacklog;

    private bool IsFillingCopy => _isCopyEmpty || _listing is { IsFirst: true, IsDone: false };

    private bool HasBacklog => _sources.Up.Any(static source => source.Backlog is not null);

    /// <summary>Fetches the next page, if one is due.</summary>
    public void Advance()
    {
        if (_listing is { IsUseful: false })
            EndListing();
        if (_isFetching || MustReset)
            return;
        if (HasBacklog && !IsFillingCopy)
        {
            // Rounds of a single page would be too short to overtake busy writers.
            if (stream.Keys.FoundBytes == 0 || stream.HasRoomForPage)
                FetchLogs();
            return;
        }

        if (stream.Keys.FoundBytes > 0)
            return;
        _listing ??= TryBeginListing();
        if (_listing is { IsDone: false })
            FetchPage(_listing);
    }

    /// <summary>A listing counts once its keys are read, and those that its guarantors had yet to report.</summary>
    public void BetweenRounds()
    {
        if (_listing is not { IsDone: true })
            return;
        if (_drained is null)
        {
            if (GoesFirst || !_sources.Up.Where(source => source.KnownBelow > Version.None).All(_sources.IsDrained))
                return;
            _drained = [.. _sources.All.Where(_sources.IsDrained)];
            if (!stream.Keys.IsEmpty)
                return;
        }

        var isValid = _listing.IsUseful && _drained.IsSupersetOf(_listing.Guarantors);
        if (isValid && (_listing.IsFirst || copy.CanBeMended(_sources, _drained.Contains)))
            _listing.Accept();
        EndListing();
    }

    private ListingBackfill? TryBeginListing()
    {
        if (_sources.Up.All(static source => source.IsFollowed))
        {
            _tried = default;
            return null;
        }

        // A member that answers polls but no pages or reads must not keep the others listing.
        var pause = _sources.IsCovered
            ? TimeSpan.FromSeconds(Math.Min(Math.Pow(2, _tried.Count - 1), MaxPauseSeconds))
            : stream.Limits.Watch.Interval;
        if (_tried.Count > 0 && !stream.HasCome(_tried.At + pause))
            return null;
        MustReset = !_isCopyEmpty && !copy.CanBeMended(_sources, _sources.IsUp);
        return MustReset ? null : new ListingBackfill(stream, _isCopyEmpty);
    }

    private void EndListing()
    {
        foreach (var source in _sources.All)
            source.LeaveListing();
        _listing = null;
        _drained = null;
        _tried = (_tried.Count + 1, stream.Host.Now);
    }

    private void FetchLogs()
    {
        if (!stream.HasCome(_logsPausedUntil))
            return;
        _isFetching = true;
        var logs = new LogBackfill(stream);
        stream.Fetch(logs.Requests, replies =>
        {
            _isFetching = false;
            if (!logs.Take(replies))
                _logsPausedUntil = stream.Host.Now + stream.Limits.Watch.Interval;
        });
    }

    private void FetchPage(ListingBackfill listing)
    {
        _isFetching = true;
        stream.Fetch(listing.NextPage(), replies =>
        {
            _isFetching = false;
            if (listing != _listing)
                return;
            if (listing.Take(replies) is { } failure)
            {
                EndListing();
                if (!_sources.IsCovered)
                    stream.CountFailure(failure);
                return;
            }

            _isCopyEmpty = false;
            // A guarantor may have listed what it has not reported yet. And a moving key may have reached its new
            // owners after their pages, and left the former ones before theirs.
            if (listing.IsDone)
                _sources.RaiseBarrier();
        });
    }
}
