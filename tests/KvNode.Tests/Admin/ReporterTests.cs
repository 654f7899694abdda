using Akka.TestKit;
using KvMessages;
using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Admin;
using KvNode.Health;
using KvNode.Repair;
using KvNode.Repair.Watermarks;
using KvNode.Replica.Journaling;
using KvNode.Telemetry;
using KvNode.Tests.Repair;
using KvNode.Tests.Replica;
using KvNode.Tests.Restore;

namespace KvNode.Tests.Admin;

/// <summary>The reporter of one of three nodes, with probes for the others and for all replicas.</summary>
public sealed class ReporterTests : ActorTest
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(50);

    private readonly Stage _stage;
    private readonly Dictionary<string, TestProbe> _reporters = [];

    public ReporterTests()
        : base(TestConfig.Local)
    {
        _stage = new Stage(this);
        foreach (var member in _stage.Replication.Ring.Members)
            _reporters[member.Address] = CreateTestProbe();
    }

    [Fact]
    public void Requests_during_or_shortly_after_a_report_share_it()
    {
        var reporter = Start(Settings(Long, Long));
        reporter.Tell(DescribeCluster.Instance, TestActor);
        reporter.Tell(DescribeCluster.Instance, TestActor);
        AnswerAll();
        var report = ExpectMsg<ClusterReport>();
        reporter.Tell(DescribeCluster.Instance, TestActor);

        Assert.Same(report, ExpectMsg<ClusterReport>());
        Assert.Same(report, ExpectMsg<ClusterReport>());
        Assert.All(_reporters.Values, probe => Assert.False(probe.HasMessages));
    }

    [Fact]
    public void A_brief_report_is_asked_for_as_such_and_is_not_given_for_a_full_one()
    {
        var reporter = Start(Settings(Long, Long));
        foreach (var isBrief in new[] { true, false })
        {
            reporter.Tell(new DescribeCluster { IsBrief = isBrief }, TestActor);
            foreach (var (address, probe) in _reporters)
            {
                Assert.Equal(isBrief, probe.ExpectMsg<DescribeNode>().IsBrief);
                PeerReport[] peers = isBrief ? [] : [new("d:1", "up", null, 0, 0, 0, 0)];
                probe.Reply(ClusterAnswersTests.ReportOf(address) with { Peers = peers });
            }

            Assert.All(ExpectMsg<ClusterReport>().Members, one => Assert.Equal(isBrief, one.Report!.Peers.Count == 0));
        }
    }

    [Fact]
    public void A_later_request_gets_a_new_report()
    {
        var reporter = Start(Settings(Long, TimeSpan.Zero));
        for (var round = 0; round < 3; round++)
        {
            reporter.Tell(DescribeCluster.Instance, TestActor);
            AnswerAll();
            Assert.All(ExpectMsg<ClusterReport>().Members, member => Assert.True(member.IsReachable));
        }
    }

    [Fact]
    public void A_node_that_does_not_answer_is_unreachable_at_the_deadline()
    {
        using var timers = new HeldTimers(Sys);
        Start(Settings(Short, Long)).Tell(DescribeCluster.Instance, TestActor);
        Answer("a:1");
        Answer("c:1");
        timers.Release();

        var silent = Assert.Single(ExpectMsg<ClusterReport>().Members, member => !member.IsReachable);
        Assert.Equal(("b:1", "no answer within 50 ms"), (silent.Address, silent.Reason));
    }

    [Theory]
    [InlineData(false, false, "healthy")]
    [InlineData(true, false, "disk-full")]
    [InlineData(true, true, "unreachable")]
    public void A_node_that_misses_the_report_is_judged_by_its_probes(bool isFull, bool isDown, string finding)
    {
        var peer = _stage.Peers.FindOther("b:1")!;
        peer.Faults = isFull ? NodeFaults.DiskFull : NodeFaults.None;
        if (isDown)
            peer.Lost("connection refused");
        using var timers = new HeldTimers(Sys);
        Start(Settings(Short, Long)).Tell(DescribeCluster.Instance, TestActor);
        Answer("a:1");
        Answer("c:1");
        timers.Release();

        var health = ExpectMsg<ClusterReport>().Health!;
        Assert.Equal(finding, health.Reasons.SingleOrDefault()?.Code ?? health.Status);
    }

    [Fact]
    public void A_node_that_is_gone_is_not_asked()
    {
        _stage.Peers.FindOther("b:1")!.Lost("connection refused");
        var reporter = Start(Settings(TimeSpan.FromTicks(1), Long));
        reporter.Tell(DescribeCluster.Instance, TestActor);

        var gone = ExpectMsg<ClusterReport>().Members[1];
        Assert.Equal((false, "connection refused"), (gone.IsReachable, gone.Reason));
        Assert.False(_reporters["b:1"].HasMessages);
    }

    [Fact]
    public void A_key_s_replicas_are_asked_what_they_hold_and_nothing_is_written()
    {
        var reporter = Start(Settings(Long, Long));
        reporter.Tell(new InspectKey(Stage.Key), TestActor);
        var entry = Entry.Put(Stage.Key, Version.Of(5, 0, 0), new byte[1]);
        foreach (var (replica, held) in _stage.Replicas.Zip(new[] { entry, null, entry }))
        {
            replica.ExpectMsg<ReadReplica>();
            replica.Reply(new Held(held));
        }

        Assert.Equal(["value", "none", "value"], ExpectMsg<KeyReport>().Replicas.Select(replica => replica.State));
        Assert.All(_stage.Replicas, replica => Assert.False(replica.HasMessages));
    }

    [Fact]
    public void A_node_tells_how_it_sees_its_peers()
    {
        _stage.Peers.FindOther("c:1")!.Lost("connection refused");
        var reporter = Start(Settings(Long, Long));
        reporter.Tell(DescribeNode.Instance, TestActor);

        var report = ExpectMsg<NodeReport>();
        Assert.Equal(("a:1", "starting"), (report.Address, report.State));
        Assert.Equal(
            [("b:1", "up", null), ("c:1", "down", "connection refused")],
            report.Peers.Select(peer => (peer.Address, peer.State, peer.Reason)));

        reporter.Tell(new DescribeNode { IsBrief = true }, TestActor);
        Assert.Equal("c:1", Assert.Single(ExpectMsg<NodeReport>().Peers).Address);
    }

    [Fact]
    public void Askers_for_the_load_share_a_running_sample()
    {
        var reporter = Start(Settings(Long, Long));
        reporter.Tell(new DescribeTop(), TestActor);
        reporter.Tell(new DescribeTop(), TestActor);
        reporter.Tell(DescribeNode.Instance, TestActor);
        ExpectMsg<NodeReport>();

        AnswerAll();

        Assert.Same(ExpectMsg<string>(), ExpectMsg<string>());
        Assert.All(_reporters.Values, probe => Assert.False(probe.HasMessages));
    }

    [Fact]
    public void A_node_whose_release_keeps_no_slow_requests_is_named_as_missing()
    {
        Start(Settings(Long, Long)).Tell(new DescribeSlow(), TestActor);

        foreach (var (address, probe) in _reporters)
        {
            Assert.True(probe.ExpectMsg<DescribeNode>().WantsSlow);
            var slow = address == "b:1" ? null : new SlowReport([new(address)], []);
            probe.Reply(ClusterAnswersTests.ReportOf(address) with { Version = "1.0", Slow = slow });
        }

        Assert.Equal(
            [("a:1", null), ("b:1", "its release, 1.0, keeps no slow requests"), ("c:1", null)],
            ExpectMsg<SlowReport>().Nodes.Select(node => (node.Node, node.Reason)));
    }

    private static AdminSettings Settings(TimeSpan reportTimeout, TimeSpan shareReportFor) =>
        new(reportTimeout, shareReportFor, FlushTimeout: Long);

    private IActorRef Start(AdminSettings settings)
    {
        var node = TestNode.In(Sys, new FakeRemoting(address => _reporters[address].Ref));
        var state = new MemoryState();
        var watermarks = new GcWatermarks(store: null, 0, _stage.Peers.Self.Member, JournalBarrier.OfSyncedCommits);
        var repair =
            new RepairContext(node, UsualRepair.Settings, _stage.Replication, state, watermarks, Restores.None);
        var store = TestStore.Of(state);
        var readings = new RepairReadings(repair, node.Status.StartedAt);
        var health = new OwnHealth(node.Status, _stage.Replication, readings, store);
        var self = new NodeDescription(
            node, _stage.Replication, readings, store, health, hints: null, zone: null, settings.ResidentMemory);
        return Sys.ActorOf(Props.Create(() => new Reporter(node, settings, _stage.Replication, self)));
    }

    private void AnswerAll()
    {
        foreach (var address in _reporters.Keys)
            Answer(address);
    }

    private void Answer(string address)
    {
        _reporters[address].ExpectMsg<DescribeNode>();
        _reporters[address].Reply(ClusterAnswersTests.ReportOf(address));
    }
}
