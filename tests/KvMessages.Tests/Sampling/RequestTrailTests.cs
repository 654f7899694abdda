using KvMessages.Sampling;

namespace KvMessages.Tests.Sampling;

public sealed class RequestTrailTests
{
    private static readonly IReplicaNode[] Nodes = [.. Enumerable.Range(0, 70).Select(node => new Replica($"{node}"))];

    private readonly RequestTrail _trail = new();

    [Fact]
    public void The_awaited_replicas_are_those_of_the_longest_silence()
    {
        var waits = default(StoreWaits);
        waits.AddSilence(Ms(2), ReplicaSet.First(3));
        waits.AddSilence(Ms(300), ReplicaSet.First(3).Without(0));
        waits.AddSilence(Ms(5), ReplicaSet.First(3));
        waits.AddSilence(Ms(400), unanswered: default);

        Assert.Equal(Ms(707), waits.Replicas);
        Assert.Equal(["1", "2"], waits.Awaited.AddressesIn(Nodes));
    }

    [Fact]
    public void A_position_beyond_the_set_names_no_other_replica()
    {
        Assert.Equal(["63"], default(ReplicaSet).With(63).With(65).Without(127).AddressesIn(Nodes));
        Assert.Equal(64, ReplicaSet.First(70).AddressesIn(Nodes).Length);
    }

    [Fact]
    public void Of_coordinators_side_by_side_the_longest_waits_count()
    {
        Report("a", busyKey: 10, replicas: 200, replica: 1);
        Report("b", busyKey: 400, replicas: 20, replica: 2);
        Report("c", busyKey: 1, replicas: 1, replica: 0);

        var marks = _trail.Read();
        Assert.Equal((Ms(400), Ms(200), Key.Of("b")), (marks.BusyKey, marks.Replicas, marks.Key));
        Assert.Equal(["1"], marks.Awaited.AddressesIn(marks.Nodes!));
    }

    [Fact]
    public void A_late_coordinator_leaves_nothing_on_the_next_request()
    {
        var earlier = _trail.Ref;
        earlier.ReportBusyKey(Ms(100));
        _trail.Begin();

        earlier.ReportBusyKey(Ms(900));

        Assert.Equal(default, _trail.Read());
    }

    private static TimeSpan Ms(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    private void Report(string key, int busyKey, int replicas, int replica)
    {
        var waits = new StoreWaits { BusyKey = Ms(busyKey) };
        waits.AddSilence(Ms(replicas), default(ReplicaSet).With(replica));
        _trail.Ref.Report(Key.Of(key), waits, Nodes);
    }

    private sealed record Replica(string Address) : IReplicaNode;
}
