using System.Threading.Channels;

namespace KvHttp.Batches;

/// <summary>One attempt at an operation of a batch, and the actor reference that receives its reply.</summary>
internal sealed class RunningOperation(
    int index, BatchOperation operation, long beganAt, IActorRef front, ChannelWriter<RunningOperation> woken)
    : ReplyRef
{
    private static readonly object Taken = new();

    private object? _outcome;

    public int Index => index;

    public BatchOperation Operation => operation;

    public long BeganAt => beganAt;

    /// <summary>The earlier attempts, each of which lacked the memory for a stored value.</summary>
    public int Restarts { get; private init; }

    /// <summary>What they took.</summary>
    public TimeSpan Spent { get; private init; }

    public MemoryLease? Lease { get; set; }

    /// <summary>For the memory of a large stored value.</summary>
    public Pass ValuePass { get; set; }

    /// <summary>Null while it waits for <see cref="ValuePass"/>.</summary>
    public ClientRequest? Request { get; set; }

    /// <summary>See <see cref="BatchTurn.Depart"/>.</summary>
    public Departure? Departure { get; set; }

    protected override IActorRef Owner => front;

    /// <summary>Another reference, since this attempt's timer is still to fire.</summary>
    public RunningOperation Again(TimeSpan spent) =>
        new(index, operation, beganAt, front, woken) { Restarts = Restarts + 1, Spent = spent };

    /// <summary>The first message. It is forgotten, since a value that the results drop is not charged.</summary>
    public object TakeOutcome() => Interlocked.Exchange(ref _outcome, Taken)!;

    protected override void OnMessage(object message, IActorRef? sender)
    {
        if (Interlocked.CompareExchange(ref _outcome, message, null) is null)
            woken.TryWrite(this);
    }
}
