using System.Diagnostics;
using System.Runtime.CompilerServices;
using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Transport.Calls;

/// <summary>The attempts of one call: each waits until a node is due, and then for a free place at that node.</summary>
/// <param name="key">See <see cref="NodePool.Begin"/>.</param>
internal sealed class Call(Ring ring, Deadline deadline, RoutingKey? key, CancellationToken cancellationToken)
{
    private static readonly TimeSpan EarlyExpiryPause = TimeSpan.FromSeconds(1);

    private readonly Attempts _attempts = ring.Pool.Begin(key);
    private readonly bool _mayPause = !(deadline.FailsFast && ring.Pool.IsDown);
    private readonly CallDeadline _end = new(ring.Clock, deadline);
    private bool _hasSent;
    private int _missedQuorums;
    private Failure? _missedQuorum;
    private TimeSpan? _refusedSince;

    /// <summary>The time that must be left after a pause for another attempt to be made.</summary>
    private TimeSpan _reserve;

    /// <summary>The attempts so far.</summary>
    public int Count { get; private set; }

    /// <summary>Without its time in queues.</summary>
    public TimeSpan LastAttemptTook { get; private set; }

    public TimeSpan Left => _end.Left;

    /// <summary>It would keep a place for seconds, so it takes none.</summary>
    public bool IsLongPoll { get; init; }

    /// <summary>A cache's read is better given up than kept waiting for the link.</summary>
    private bool WaitsForLink => !deadline.IsFastRead;

    /// <summary>Asks this node first, unless another is healthier.</summary>
    /// <param name="node">Null changes nothing.</param>
    public void Prefer(Node? node)
    {
        if (node is not null)
            _attempts.Prefer(node);
    }

    /// <summary>For a call of which a part was served.</summary>
    public void RenewDeadline()
    {
        _end.Renew(ring.NewDeadline());
        _refusedSince = null;
        _attempts.Progressed();
    }

    public void Failed(Node node, Failure failure)
    {
        if (failure is { IsBusy: true, RetryAfter: { } retryAfter })
            Refused(node, failure, retryAfter);
        else
            _attempts.Failed(node, failure, ring.Clock.Now, maxPause: TimeSpan.MaxValue);
        if (deadline.TriesOnce)
            _end.EndNow();
        if (failure.ProblemType != "not-enough-replicas")
            return;
        _missedQuorum = failure;
        // The ring is down for this key, however well it serves others. Fewer nodes could just be cut off.
        if (deadline.FailsFast && ++_missedQuorums > Math.Max(2, ring.Pool.Nodes.Count / 2))
            _end.EndNow();
    }

    /// <summary>Pauses if the key has expired early, which often lasts only a moment. No node is blamed.</summary>
    /// <returns>Whether to try again. A lease does not: for it, the key is taken.</returns>
    public async ValueTask<bool> OutwaitAsync(Failure failure)
    {
        // The next attempt needs time too, or the deadline would leave its outcome unknown.
        if (failure.ProblemType != Failure.ExpiredEarly || deadline.IsOfLease || Left < 2 * EarlyExpiryPause)
            return false;
        await ring.PauseAsync(EarlyExpiryPause, cancellationToken).ConfigureAwait(false);
        return true;
    }

    /// <summary>A live node that lacks a majority explains more than a later attempt that reached no node.</summary>
    public KvException Unavailable(Failure? last) => Ring.Unavailable(
        last is { Kind: FailureKind.NotApplied, ProblemType: null } ? _missedQuorum ?? last : last, Count);

    /// <param name="bodySize">The request's body in bytes, roughly.</param>
    /// <returns>Null if no node was due and free before the deadline.</returns>
    public async Task<(Node Node, Attempt<T> Attempt)?> AttemptAsync<T>(
        Func<Node, Request> requestFor, Func<Answer, T> read, int bodySize = 0)
    {
        var check = ring.RingCheck.CheckAsync();
        if (!await EndsInTimeAsync(check).ConfigureAwait(false))
            return null;
        if (await check.ConfigureAwait(false) is { } refusal)
            return (ring.Pool.Nodes[0], new(default!, refusal));
        if (!await EndsInTimeAsync(ring.RollCall.FirstAnswer).ConfigureAwait(false))
            return null;

        var upload = !deadline.IsUrgent && UploadWindow.IsNeededBy(bodySize, ring.Pool.Nodes.Count) ? bodySize : 0;
        while (await NextNodeAsync().ConfigureAwait(false) is { } node)
        {
            // The link comes first, so that writes which wait for it keep no read from its place.
            var uploads = upload > 0 ? node.UploadsOf(upload) : null;
            using var onLink = await EnterAsync(node, uploads?.Lane, upload, uploads).ConfigureAwait(false);
            if (onLink is null)
                return null;
            using var inLane = await EnterAsync(node, IsLongPoll ? null : LaneAt(node), 1).ConfigureAwait(false);
            if (inLane is null)
                return null;
            var sentAt = ring.Clock.Now;
            while (IsStillBest(node))
            {
                var outcome = await SendAsync(node, requestFor(node), read, onLink).ConfigureAwait(false);
                if (outcome is not SendOutcome<T>.Ended(var attempt))
                    continue;
                Count++;
                if (attempt.Failure is null)
                    uploads?.Delivered(onLink, sentAt);
                return (node, attempt);
            }
        }

        return null;
    }

    private void Refused(Node node, Failure failure, TimeSpan retryAfter)
    {
        var now = ring.Clock.Now;
        node.BusyUntil = now + retryAfter;
        if (deadline.IsUrgent)
        {
            // A lease must not run out during a pause.
            _attempts.Failed(node, failure, now, maxPause: (Left / 4) + Backoff.AfterFailures(1));
            return;
        }

        _attempts.Refused(node, retryAfter, now);
        // A busy node holds requests, and a write that the deadline cuts off there has an unknown outcome.
        _reserve = TimeSpan.Min(LastAttemptTook * 2, ring.Timeouts.Attempt / 2);
        if (ring.BusyWait?.Refused(failure, _refusedSince ??= now, now) is { } left)
            _end.RestartAfterRefusal(now, nextTry: retryAfter + ring.Timeouts.Call, patience: left);
    }

    private Lane LaneAt(Node node) =>
        deadline.IsUrgent ? node.UrgentLane : deadline.IsFastRead ? node.FastLane : node.MainLane;

    private async ValueTask<Node?> NextNodeAsync()
    {
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            ring.ThrowIfClosed();
            var (node, wait) = _attempts.Next(ring.Clock.Now);
            ShortenIfDown(node);
            if (wait >= Left || (wait > TimeSpan.Zero && (!_mayPause || wait + _reserve >= Left)))
                return null;
            if (wait == TimeSpan.Zero)
                return node;
            // Timers count whole milliseconds.
            await ring.PauseAsync(wait + TimeSpan.FromMilliseconds(1), cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Leaves just enough time to notice that the ring is back.</summary>
    private void ShortenIfDown(Node next)
    {
        if (deadline.FailsFast && next.IsAvoided && ring.Pool.IsDown)
            _end.ShortenTo(ring.Timeouts.Attempt / 20);
    }

    /// <summary>The node may have failed while the call was in its queue.</summary>
    private bool IsStillBest(Node node)
    {
        ShortenIfDown(node);
        return Left > TimeSpan.Zero && !ring.Closed.IsCancellationRequested
            && (!node.IsAvoided || _attempts.Next(ring.Clock.Now).Node.IsAvoided);
    }

    /// <summary>Time in a queue that moves is not counted: a burst is slow, but no call fails for it.</summary>
    /// <param name="lane">Null if the call needs no place.</param>
    /// <param name="uploads">The lane's queue, if it is for uploads. These may hang while reads work.</param>
    /// <returns>Null if the deadline has passed.</returns>
    private async ValueTask<Places?> EnterAsync(Node node, Lane? lane, int size, UploadQueue? uploads = null)
    {
        if (lane is null)
            return Places.None;
        if (lane.TryEnter(size) is { } places)
            return places;
        using var leaving = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        // Only the key tells a health check's read from a cache's. Other calls keep their order.
        var group = deadline.IsFastRead ? key?.Text : null;
        var entering = lane.EnterAsync(group ?? "", size, leaving.Token);
        var left = Left;
        do
        {
            await WaitAsync(entering, CancellationToken.None);
            var movedAt = uploads?.MovedAt ?? node.ServedAt;
            // The node's requests may themselves be waiting behind the uploads to other nodes.
            _end.ExcludeTimeInQueue(WaitsForLink ? TimeSpan.Max(movedAt, ring.Link.ConfirmedAt) : movedAt, left);
        }
        while (!entering.IsCompleted && Left > TimeSpan.Zero);

        leaving.Cancel();
        await ((Task)entering).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (entering.IsCanceled)
            cancellationToken.ThrowIfCancellationRequested();
        return entering.IsCompletedSuccessfully ? await entering.ConfigureAwait(false) : null;
    }

    private async ValueTask<bool> EndsInTimeAsync(Task task)
    {
        await WaitAsync(task, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return task.IsCompleted;
    }

    /// <summary>Until the task ends or the deadline passes. The caller looks which it was.</summary>
    private ConfiguredTaskAwaitable WaitAsync(Task task, CancellationToken token) => task
        .WaitAsync(TimeSpan.FromMilliseconds(Math.Max(Left.TotalMilliseconds, 0) + 1), ring.Clock.Provider, token)
        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <param name="upload">What the attempt holds of the node's upload window.</param>
    private async Task<SendOutcome<T>> SendAsync<T>(Node node, Request request, Func<Answer, T> read, Places upload)
    {
        var carrier = _hasSent ? null : request.Carrier;
        _hasSent = true;
        Tracing.Attempting(Activity.Current, node);
        var sentAt = ring.Clock.Now;
        var share = TimeSpan.FromTicks(Math.Clamp(Left.Ticks, 0, deadline.PerAttempt.Ticks));
        var time = share > deadline.MinAttempt ? share : deadline.MinAttempt;
        using var place = ring.Link.Enter(upload, sentAt);
        var limit = new AttemptLimit(time + request.Wait, Left, Reserve: deadline.PerAttempt)
        {
            Waited = WaitsForLink ? place.Waited : null,
            IsDeadlineFixed = deadline.IsUrgent,
        };
        try
        {
            var outcome = carrier is null
                ? new SendOutcome<T>.Ended(
                    await ring.Sender.SendAsync(node, request, read, limit, cancellationToken).ConfigureAwait(false))
                : await carrier.SendAsync(node, request, read, limit, cancellationToken).ConfigureAwait(false);
            if (outcome is not SendOutcome<T>.Ended(var attempt))
                return outcome;
            LastAttemptTook = ring.Clock.Now - sentAt - request.Wait;
            _end.ExcludeOvertime(LastAttemptTook, share, granted: time);
            if (WaitsForLink)
                _end.ExcludeTimeBehindUploads(place.Waited());
            if (upload.Size > 0 && attempt.Failure is null)
                place.Confirmed(ring.Clock.Now);
            Report(node, request, attempt.Failure, sentAt, upload.Size);
            return outcome;
        }
        catch (OperationCanceledException) when (!IsLongPoll && node.ServedAt <= sentAt)
        {
            // Callers who give up before the attempt's timeout would never find out that the node hangs.
            ring.Pool.ProbeIfDue(node);
            throw;
        }
    }

    private void Report(Node node, Request request, Failure? failure, TimeSpan sentAt, int upload)
    {
        if (ring.Closed.IsCancellationRequested)
            return;
        if (failure is null or { Kind: FailureKind.Refused })
            node.Served(ring.Clock.Now, upload);
        else
            node.Failed(IsLongPoll ? ring.Clock.Now : sentAt);
        ring.Pool.Report(node, failure);
        // A quick failure leaves time to try the others one by one.
        var quick = deadline.PerAttempt / 5;
        if (failure is { Status: null } && ring.Clock.Now - sentAt - request.Wait > quick)
            ring.RollCall.Begin(sentAt, timeout: quick);
        if (failure?.ProblemType == "other-ring" && ring.Identity.HasSuccessor)
            ring.RingCheck.Sample(node);
    }
}
