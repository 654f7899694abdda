using System.Diagnostics;
using KvNode.Requests;
using KvNode.Runtime;

namespace KvNode.Ballots;

/// <summary>
/// The arguments of a <see cref="BallotCoordinator"/>, or of <see cref="RunningBallots"/> in a batch.
/// </summary>
/// <param name="request">Uses the ring's default quorum.</param>
internal sealed class BallotPlan(ClientRequest request, IActorRef replyTo, BallotContext ballots)
    : IBallotPlan, IActorProducer<BallotCoordinator>
{
    public ClientRequest Request { get; } = request with { Given = default(Quorum) };

    public IActorRef ReplyTo { get; } = replyTo;

    public BallotContext Ballots { get; } = ballots;

    /// <summary>The plain write that the ballots have to finish; null = nothing was sent yet.</summary>
    public UnfinishedWrite? Unfinished { get; init; }

    public bool IsClosing { get; private init; }

    public SentEntry Inherited => new(Unfinished?.Version ?? Version.None, ExpiresAt: null, Unfinished?.Ring);

    public BallotSettings Settings => Ballots.Settings;

    public ReplicationSettings Replication => Ballots.Replication.Settings;

    public HashRing Ring => Ballots.Replication.Ring;

    public KeyQueues Queues => Ballots.Queues;

    public TimeSpan WriteTime
    {
        get => Ballots.WriteTime;
        set => Ballots.WriteTime = value;
    }

    public bool IsContended => Ballots.IsContended(Request.Key);

    /// <summary>
    /// Plans the ballots that close a promise. Their request is a deletion whose condition never holds, so they only
    /// lift the basis, and change no value.
    /// </summary>
    public static BallotPlan ToClose(Key key, TimeSpan timeout, IActorRef replyTo, BallotContext ballots)
    {
        var never = new DeleteEntity(key, default, timeout) { Condition = Condition.Match() };
        return new BallotPlan(never, replyTo, ballots) { IsClosing = true };
    }

    /// <summary>The quorum read that may refuse the request.</summary>
    public GetEntity ToRead(Activity? span) =>
        new(Request.Key, default, Request.Timeout) { Given = Request.Given, Span = span, IsStep = true };

    public LocalCopy FindCopy() => Ballots.FindCopy(Request.Key);

    public bool IsPromiseHandled(Version ballot) => Ballots.Claims.Of(Request.Key) is { } claim
        ? claim.Ballot > ballot || claim.IsEnding
        : Ballots.Promises.Of(Request.Key) is null;

    public void Abandon(Version ballot) => Ballots.Claims.Abandon(Request.Key, ballot);

    public string? WhyDown(RingMember member) => Ballots.WhyDown(member);

    public bool TryCharge(Entry? stored) =>
        stored is null || Request.Memory?.TryGrowTo((1L + Request.Quorum.From) * stored.Value.Length) != false;

    public void Hint(Entry entry, PreferenceList owners, IEnumerable<int> missed)
    {
        WriteHints.ForMissed(Ballots.Replication, entry, owners, missed, owners.Count);
        WriteHints.ForNewOwners(Ballots.Replication, entry, owners);
    }

    public void TellClient(ClientReply reply)
    {
        Ballots.Metrics.CountReply(reply);
        ReplyTo.Tell(reply, ActorRefs.NoSender);
    }

    public void CountBallot() => Ballots.Metrics.CountBallot();

    public void CountConflict() => Ballots.Metrics.CountConflict();

    public Props ToProps() => Props.CreateBy(this);

    public ActorBase Produce() => new BallotCoordinator(this);
}
