using Akka.Actor;
using KvMessages.Replica;

namespace KvSimulation.Faults;

/// <summary>
/// Holds back some writes on their way to a lagging partition, and lets them arrive in a bunch with a later request, in
/// any order. Links reorder messages too, but seldom bring three of one key within one commit.
/// </summary>
internal sealed class Stragglers(SimulatedProcess process, SimulationRandom chance, Tally reached)
{
    private const double HeldShare = 0.4;
    private const double ReleasingShare = 0.5;

    private static readonly TimeSpan LongestHold = TimeSpan.FromMilliseconds(500);

    private readonly List<Envelope> _held = [];

    /// <param name="request">Its sender is its own, and tells it from a duplicate.</param>
    /// <param name="partition">Is sent a write again that no later request has released.</param>
    /// <returns>What arrives now.</returns>
    public List<Envelope> Pass(Envelope request, IActorRef partition)
    {
        if (request.Message is WriteReplica && chance.Chance(HeldShare))
        {
            _held.Add(request);
            process.World.After(chance.Between(TimeSpan.Zero, LongestHold), () => Release(request, partition), process);
            return [];
        }

        List<Envelope> bunch = [request];
        if (_held.Count == 0 || !chance.Chance(ReleasingShare))
            return bunch;
        _held.ForEach(write => bunch.Insert(chance.Next(bunch.Count + 1), write));
        _held.Clear();
        reached.Add("lag: requests in a bunch");
        return bunch;
    }

    private void Release(Envelope write, IActorRef partition)
    {
        if (_held.RemoveAll(held => ReferenceEquals(held.Sender, write.Sender)) > 0)
            partition.Tell(write.Message, write.Sender);
    }
}
