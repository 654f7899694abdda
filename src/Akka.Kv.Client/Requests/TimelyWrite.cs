using Akka.Kv.Client.Transport.Updates;

namespace Akka.Kv.Client;

/// <summary>One put or delete with <see cref="KvCondition.Timely"/>.</summary>
/// <remarks>
/// Each attempt names a window for its version. After one without an outcome, the call waits for the window's end, and
/// repeats the write above it. The key then has a version that the first attempt can never reach.
/// </remarks>
/// <param name="request">The write without a condition.</param>
internal sealed class TimelyWrite(Ring ring, Request request, Func<Answer, KvWriteResult> read)
{
    /// <summary>The first may only have asked for the time.</summary>
    private const int MaxMisses = 3;

    /// <summary>A larger value may need a whole attempt's time to be sent.</summary>
    private const int SmallValue = 64 * 1024;

    private StampWindow _window;
    private TimeSpan _sentAt;
    private int _misses;
    private Failure? _open;

    private StampWindows Windows => ring.Windows;

    public async Task<KvWriteResult> RunAsync(Deadline deadline, CancellationToken cancellationToken)
    {
        if (Windows.AreUnknown(ring.Clock.Now))
            return new(false, null);
        var perAttempt = request.Body is { Length: > SmallValue } ? deadline.PerAttempt : deadline.PerAttempt / 2;
        var limits = deadline with { PerAttempt = perAttempt, FailsFast = true, IsWrite = true };
        try
        {
            return await RepeatAsync(new(ring, limits, request.Key, cancellationToken), cancellationToken)
                .ConfigureAwait(false);
        }
        catch (ObjectDisposedException) when (_open is not null)
        {
            // It would pass for a write that was never sent.
            throw _open.AsUnknownOutcome();
        }
    }

    private async Task<KvWriteResult> RepeatAsync(Call call, CancellationToken cancellationToken)
    {
        Failure? last = null;
        while (await call.AttemptAsync(_ => Next(), ReplyIn).ConfigureAwait(false) is var (node, (reply, failure)))
        {
            if (failure is null)
            {
                if (Conclude(reply) is { } result)
                    return result;
                if (reply.Time is null || _misses >= MaxMisses)
                    call.Failed(node, Unmet(node));
                continue;
            }

            if (failure.Kind == FailureKind.Refused)
                throw _open?.AsUnknownOutcome() ?? failure.AsRefusal();
            // An attempt that the deadline has cut short says less than the one before it.
            last = call.Left > TimeSpan.Zero ? failure : last ?? failure;
            call.Failed(node, failure);
            if (failure.Kind == FailureKind.Unknown && !_window.IsEmpty)
                await OutwaitAsync(failure, cancellationToken).ConfigureAwait(false);
        }

        throw _open?.AsUnknownOutcome() ?? Ring.Unavailable(last, call.Count);
    }

    private static Failure Unmet(Node node) => new(FailureKind.NotApplied, $"{node} did not meet the write's window.");

    /// <summary>Called when the attempt has left the client's queue, whose wait would use up the window.</summary>
    private Request Next()
    {
        _sentAt = ring.Clock.Now;
        _window = Windows.Next(_sentAt);
        return request with { IfMatch = _window.ToTag() };
    }

    private Reply ReplyIn(Answer answer) => new(
        read(answer),
        long.TryParse(answer.Header("Kv-Version-Time"), CultureInfo.InvariantCulture, out var time) ? time : null);

    /// <returns>Null to try again.</returns>
    private KvWriteResult? Conclude(Reply reply)
    {
        var now = ring.Clock.Now;
        if (reply.Result.IsApplied)
        {
            if (reply.Result.Version is { } version)
                Windows.Applied(version, now);
            return reply.Result;
        }

        if (reply.Time is { } time)
            Windows.Missed(_window, time, now);
        else
            Windows.MetOlderNode(now);
        // After an attempt without an outcome, "not applied" might be untrue.
        var givesUp = (reply.Time is null || ++_misses >= MaxMisses) && _open is null;
        return givesUp ? new KvWriteResult(false, null) : null;
    }

    private async Task OutwaitAsync(Failure failure, CancellationToken cancellationToken)
    {
        _open ??= failure;
        await ring.PauseAsync(_sentAt + StampWindows.Length - ring.Clock.Now, cancellationToken).ConfigureAwait(false);
        Windows.Close(_window);
    }

    /// <param name="Time">That of the ring's versions, if the write has missed its window.</param>
    private readonly record struct Reply(KvWriteResult Result, long? Time);
}
