using System.Diagnostics;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>The arguments of a <see cref="BallotCoordinator"/>.</summary>
/// <param name="request">Uses the ring's default quorum.</param>
internal sealed class BallotPlan(ClientRequest request, IActorRef replyTo, Balloting node)
    : IActorProducer<BallotCoordinator>
{
    public ClientRequest Request { get; } = request with { Given = default(Quorum) };

    public IActorRef ReplyTo { get; } = replyTo;

    public Balloting Node { get; } = node;

    /// <summary>The plain write that the ballots have to finish; null = nothing was sent yet.</summary>
    public UnfinishedWrite? Unfinished { get; init; }

    /// <summary>No client waits: the ballots only close this node's promise, and do not wait for their turn.</summary>
    public bool IsClosing { get; private init; }

    /// <summary>A deletion whose condition never holds, so that its ballots only lift.</summary>
    public static BallotPlan ToClose(Key key, IActorRef replyTo, Balloting node)
    {
        var never = new DeleteEntity(key, default, node.Shared.Settings.Deadline) { Condition = Condition.Match() };
        return new BallotPlan(never, replyTo, node) { IsClosing = true };
    }

    /// <summary>The quorum read that may refuse the request.</summary>
    public GetEntity ToRead(TimeSpan timeout, Activity? span) =>
        new(Request.Key, default, timeout) { Given = Request.Given, Span = span };

    /// <summary>Charges the key's stored value, which each replica sends with its promise.</summary>
    public bool TryCharge(Entry? stored) =>
        stored is null || Request.Memory?.TryGrowTo((1L + Request.Quorum.From) * stored.Value.Length) != false;

    /// <summary>Why the request has missed its deadline, for a person.</summary>
    /// <param name="voting">The ballot that is under way, if one is.</param>
    public string WhyLate(int conflicts, BallotQuorum? voting)
    {
        var silence = Deadline.Explain(Request.Timeout);
        if (conflicts > 0)
            return $"{silence}: conflicted with other writes to the key {conflicts} times";
        return voting?.Explain(silence) ?? $"{silence}: queued behind other requests for the key";
    }

    public Props ToProps() => Props.CreateBy(this);

    public ActorBase Produce() => new BallotCoordinator(this);
}
