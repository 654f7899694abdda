using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Sharing;

/// <summary>A call as an operation of a batch, and the queue in which it may wait for one.</summary>
/// <param name="Quorum">Parameters of the query; empty for the ring's default.</param>
internal sealed record SharedOperation(SharingQueue Queue, KvOperation Operation, string Quorum) : ICarrier
{
    public async Task<SendOutcome<T>> SendAsync<T>(
        Node node, Request request, Func<Answer, T> read, AttemptLimit limit, CancellationToken cancellationToken)
    {
        if (!Queue.HasWholeTime(limit))
            return new SendOutcome<T>.SendAlone();
        var call = new WaitingCall<T>(this, node, limit, Queue.Ring.Clock.Now, read);
        using (var permit = Queue.TakePermitOrWait(call))
        {
            if (permit is not null)
            {
                var alone = Queue.Ring.Sender.SendAsync(node, request, read, limit, cancellationToken);
                return new SendOutcome<T>.Ended(await alone.ConfigureAwait(false));
            }
        }

        using var link = cancellationToken.UnsafeRegister(static call => ((WaitingCall)call!).Cancel(), call);
        var outcome = await call.Outcome.ConfigureAwait(false);
        if (outcome is SendOutcome<T>.SendAlone)
            cancellationToken.ThrowIfCancellationRequested();
        return outcome;
    }
}
