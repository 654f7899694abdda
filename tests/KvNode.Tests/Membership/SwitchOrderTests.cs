using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>
/// Random commands, gossip and lost folders. B keeps its folder and stays a member, and a member that records a switch
/// often loses its folder after telling one node.
/// </summary>
public sealed class SwitchOrderTests
{
    private const string B = "b:1";

    private static readonly string[] Founders = ["a:1", B, "c:1", "d:1"];
    private static readonly string[] Joiners = ["j:1", "k:1", "l:1"];

    [Theory, Needs(Need.Time)]
    [InlineData(false)]
    [InlineData(true)]
    public void Members_never_hold_two_different_switches_and_all_moves_end(bool isZoned)
    {
        for (var seed = 0; seed < 150; seed++)
        {
            var random = new Random(seed);
            var nodes = new GossipingNodes();
            nodes.Start(Founded(isZoned), Founders);
            for (var step = 0; step < 60; step++)
            {
                Step(nodes, random, isZoned);
                Assert.True(AreInOrder(nodes), $"seed {seed}, step {step}");
            }

            nodes.Finish([.. nodes.Addresses]);
            Assert.True(RingMove.EndOf(nodes[B]).Version == nodes[B].Version, $"seed {seed}: a move does not end");
            Assert.All(nodes.Addresses, node => Assert.Equal(nodes[B].Version, nodes[node].Version));
        }
    }

    private static RingState Founded(bool isZoned)
    {
        var ring = RingState.Of(Founders).Started().Identified(copies: 3);
        return isZoned ? ring.Moved(new ApplyZones(Founders.ToDictionary(node => node, _ => "x"))) : ring;
    }

    private static void Step(GossipingNodes nodes, Random random, bool isZoned)
    {
        string[] all = [.. nodes.Addresses];
        var one = all[random.Next(all.Length)];
        var other = all[random.Next(all.Length)];
        switch (random.Next(8))
        {
            case 0 when Joiners.Except(all).FirstOrDefault() is { } joiner:
                nodes.Enter(joiner, one);
                if (isZoned)
                    nodes.Start(RingZones.Name(nodes[joiner], joiner, "x"), joiner);
                nodes.Tell(joiner, one);
                break;
            case 1 or 2:
                Command(nodes, one, other, random);
                break;
            case 3:
                Empty(nodes, one, other);
                break;
            case 4 or 5:
                nodes.Tell(one, other);
                nodes.Tell(other, one);
                break;
            default:
                var awaited = Array.FindAll(all, node => nodes[B].Find(node) is { } known && Counts(known));
                foreach (var sender in awaited.Concat(awaited))
                    nodes.Tell(sender, awaited);
                if (!nodes.TryEndStage(one))
                    break;
                nodes.Tell(one, random.Next(2) == 0 ? other : all[^1]);
                if (random.Next(2) == 0 && one != B)
                    LoseSwitch(nodes, one);
                break;
        }

        static bool Counts(RingNode node) => node.IsJoiner || node.Status > RingStatus.Joining;
    }

    private static void LoseSwitch(GossipingNodes nodes, string node)
    {
        Empty(nodes, node, B);
        if (RingMove.NextLayout(nodes[B]) is not null)
            nodes.Change(B, new CancelMove());
    }

    private static void Command(GossipingNodes nodes, string at, string subject, Random random)
    {
        var ring = nodes[at];
        RingChange? change = random.Next(4) switch
        {
            0 when RingMove.NextLayout(ring) is not null => new CancelMove(),
            1 when ring.Find(subject) is { Status: < RingStatus.Departing } => new TakeIn(subject),
            2 when subject != B && ring.Find(subject) is not null => new TakeOut(subject),
            3 => new SetCopies(random.Next(1, 4)),
            _ => null,
        };
        if (change is not null && ring.Find(at) is not null)
            nodes.Change(at, change);
    }

    private static void Empty(GossipingNodes nodes, string node, string source)
    {
        if (node != B && node != source && nodes[source].Find(node) is not null)
            nodes.Enter(node, source);
    }

    /// <summary>Whether merging the rings of any two members gives the placement of one of them.</summary>
    private static bool AreInOrder(GossipingNodes nodes)
    {
        var rings = nodes.Addresses.Where(node => nodes[node].Find(node)?.Status >= RingStatus.Up)
            .Select(node => nodes[node]).DistinctBy(ring => ring.Version).ToList();
        return rings.TrueForAll(one => rings.TrueForAll(other =>
            one.Merge(other) is var both && (HaveOnePlacement(both, one) || HaveOnePlacement(both, other))));
    }

    private static bool HaveOnePlacement(RingState one, RingState other) =>
        RingMove.ServingLayout(one).IsSameAs(RingMove.ServingLayout(other))
        && one.Header.Copies!.Current == other.Header.Copies!.Current;
}
