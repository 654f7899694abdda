using KvMessages.Admin;
using KvNode.Admin;
using KvNode.Membership;
using KvNode.Ring;
using static KvSimulation.Tests.Support.ScriptedRing;

namespace KvSimulation.Tests.Members;

/// <summary>Moves while a member is down. Without hints, only the move brings a node entries.</summary>
public sealed class AbsentMemberTests : IDisposable
{
    private const int Keys = 16;

    private static readonly TimeSpan Wait = TimeSpan.FromSeconds(3);

    private readonly ScriptedRing _ring = new("kv.hints.enabled = off");

    public AbsentMemberTests() => _ring.Await(
        () => _ring.Cluster.InUse.All(machine => RingOf(machine)!.Header.Copies is not null),
        "the ring holds no number of copies");

    private Machine Member => _ring[0];

    private Machine Absent => _ring[1];

    private Machine Joiner => _ring[2];

    [SimulatedFact]
    public void The_joiner_copies_once_and_completes_its_partitions_when_the_member_is_back()
    {
        var copied = JoinWhileAbsent();
        Put("later", ack: 1);
        _ring.World.RunFor(Wait);

        var waiting = ReportOf(Joiner);
        Assert.Equal(Keys, waiting.AntiEntropy!.CopiedEntries);
        Assert.Equal(RingStatus.Joining, RingOf(Member)!.Find(Joiner.Address)!.Status);
        Assert.Equal((0, Key.Partitions), (waiting.Transfer!.PartitionsDone, waiting.Transfer.Partitions));
        Assert.Equal(copied.Bytes, waiting.Transfer.BytesDone);
        Assert.StartsWith(Absent.Address, waiting.Transfer.WaitsFor);

        Absent.Start();
        _ring.Await(() => RingOf(Joiner)!.Find(Joiner.Address)!.Status == RingStatus.Up, "the join has not ended");
        Assert.Equal(Keys + 1, ReportOf(Joiner).AntiEntropy!.CopiedEntries);
    }

    [SimulatedFact]
    public void An_owner_that_returns_is_copied_from_although_another_node_is_still_awaited()
    {
        Absent.Kill(TimeSpan.FromHours(1));
        Put("only on one member", ack: 1);
        Member.Kill(TimeSpan.FromHours(1));
        Absent.Start();
        _ring.Await(() => Absent.IsUp, "the member has not restarted");
        _ring.Change(Absent, new TakeIn(_ring[3].Address), ring => ring.Find(_ring[3].Address) is not null);
        Join(Joiner, Absent);
        _ring.Await(() => Joiner.IsUp, "the joiner has not started");
        _ring.World.RunFor(Wait);
        Assert.Equal(0, ReportOf(Joiner).AntiEntropy!.CopiedEntries);

        Member.Start();
        _ring.Await(() => Member.IsUp, "the member has not restarted");
        _ring.World.RunFor(Wait);

        Assert.Equal(1, ReportOf(Joiner).AntiEntropy!.CopiedEntries);
    }

    [SimulatedFact]
    public void What_was_fetched_for_more_copies_is_cleaned_up_if_they_are_cancelled()
    {
        JoinWhileAbsent();
        Absent.Start();
        _ring.Change(Member, new SetCopies(1), ring => ring.Header.Copies!.Former == 1);
        _ring.Await(() => _ring.Cluster.InUse.All(_ring.Cluster.Rings.HasShed), "the cleanup has not ended");
        var before = ReportOf(Joiner).AntiEntropy!;
        Absent.Kill(TimeSpan.FromHours(1));
        Member.Change(new SetCopies(3));
        _ring.World.RunFor(Wait);
        var fetched = ReportOf(Joiner).AntiEntropy!.CopiedEntries - before.CopiedEntries;

        _ring.Change(Member, new CancelMove(), ring => ring.Header.Copies!.Wanted == 1);
        Absent.Start();
        _ring.Await(() => _ring.Cluster.Rings.HasShed(Joiner), "the cleanup has not ended");

        Assert.InRange(fetched, 1, Keys);
        Assert.Equal(fetched, ReportOf(Joiner).AntiEntropy!.PurgedRows - before.PurgedRows);
    }

    public void Dispose() => _ring.Dispose();

    private static NodeReport ReportOf(Machine machine) => machine.Hardware.Process.Run(
        () => machine.Node!.System.ActorSelection($"/user/{Reporter.Name}")
            .Ask<NodeReport>(DescribeNode.Instance, Timeout.InfiniteTimeSpan),
        Wait);

    private TransferReport JoinWhileAbsent()
    {
        for (var key = 0; key < Keys; key++)
            Put($"k{key}", ack: 2);
        Absent.Kill(TimeSpan.FromHours(1));
        Join(Joiner, Member);
        _ring.Await(() => Joiner.IsUp, "the joiner has not started");
        _ring.World.RunFor(Wait);
        return ReportOf(Joiner).Transfer!;
    }

    private void Put(string key, int ack) => Assert.IsType<Written>(Member.Hardware.Process.Run(
        () => Member.Ask(new PutEntity(Key.Of(key), new Quorum(ack, 2), Wait, new byte[100], null)), 2 * Wait));
}
