using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Sharing;

/// <summary>An attempt that waits for a shared request, and then for its result. Its first end counts.</summary>
/// <param name="joinedAt">When its limit began to count.</param>
internal abstract class WaitingCall(SharedOperation shared, Node node, AttemptLimit limit, TimeSpan joinedAt)
{
    public KvOperation Operation => shared.Operation;

    /// <summary>Only calls with the same one can share a request.</summary>
    public (Node Node, string Quorum) Destination => (node, shared.Quorum);

    public AttemptLimit Limit => limit;

    /// <summary>The deadline of its call, by the client's clock.</summary>
    public TimeSpan EndsAt => joinedAt + limit.Deadline;

    /// <summary>Null until it leaves.</summary>
    public SharedRequest? Request { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public abstract bool HasEnded { get; }

    /// <exception cref="InvalidDataException">The answer makes no sense for this call.</exception>
    public abstract void Complete(Answer answer);

    public abstract void Fail(Failure failure);

    public abstract void Fail(Exception error);

    /// <summary>For an attempt that was not applied. Its call sends an ordinary request.</summary>
    public abstract void SendAlone();

    public void Cancel()
    {
        // The call looks at its token before it sends anything.
        SendAlone();
        Request?.OnCancelled();
    }
}

/// <inheritdoc/>
internal sealed class WaitingCall<T>(
    SharedOperation shared, Node node, AttemptLimit limit, TimeSpan joinedAt, Func<Answer, T> read)
    : WaitingCall(shared, node, limit, joinedAt)
{
    /// <summary>No caller's code runs on the thread that reads the results of the others.</summary>
    private readonly TaskCompletionSource<SendOutcome<T>> _outcome =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>That of a cancelled call is <see cref="SendOutcome{T}.SendAlone"/>.</summary>
    public Task<SendOutcome<T>> Outcome => _outcome.Task;

    public override bool HasEnded => Outcome.IsCompleted;

    public override void Complete(Answer answer) => End(new(read(answer), null));

    public override void Fail(Failure failure) => End(new(default!, failure));

    public override void Fail(Exception error) => _outcome.TrySetException(error);

    public override void SendAlone() => _outcome.TrySetResult(new SendOutcome<T>.SendAlone());

    private void End(Attempt<T> attempt) => _outcome.TrySetResult(new SendOutcome<T>.Ended(attempt));
}
