namespace Akka.Kv.Client.Watches;

/// <summary>
/// Sends a watch's requests. Until the watch has delivered its first state it fails as any call does, so that a wrong
/// address is noticed. From then on it survives every outage.
/// </summary>
internal sealed class Reconnection(Ring ring)
{
    private Deadline _deadline = ring.NewDeadline();
    private bool _isEstablished;
    private int _failures;

    /// <summary>The watch is up to date.</summary>
    public void Succeeded() => (_isEstablished, _failures) = (true, 0);

    /// <summary>A stream has delivered something, so the time to its first failure does not count.</summary>
    public void Progressed() => _deadline = ring.NewDeadline();

    public async Task<T> SendAsync<T>(Request request, Func<Answer, T> read, CancellationToken cancellationToken)
    {
        for (var isLogged = false; ; isLogged = true)
        {
            var deadline = _isEstablished ? ring.NewDeadline() : _deadline;
            try
            {
                return await Tracing.TraceAsync(
                        "watch", () => ring.SendAsync(request, read, deadline, cancellationToken))
                    .ConfigureAwait(false);
            }
            catch (KvUnavailableException e) when (_isEstablished)
            {
                if (!isLogged)
                    ring.Log.WatchCutOff(e.Message);
                await PauseAsync(cancellationToken).ConfigureAwait(false);
            }
        }
    }

    /// <summary>A stream has ended or broken.</summary>
    public async Task InterruptedAsync(Node node, Failure failure, CancellationToken cancellationToken)
    {
        if (failure.Kind == FailureKind.Refused)
            throw failure.AsRefusal();
        ring.Pool.Report(node, failure);
        await PauseAsync(cancellationToken).ConfigureAwait(false);
        if (!_isEstablished && ring.Clock.Now >= _deadline.At)
            throw Ring.Unavailable(failure, _failures);
    }

    public Task PauseAsync(CancellationToken cancellationToken) =>
        ring.PauseAsync(Backoff.AfterFailures(++_failures), cancellationToken);
}
