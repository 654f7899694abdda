using KvNode.Admin.Pbm;

namespace KvNode.Tests.Admin;

public sealed class AccessColumnsTests
{
    [Fact]
    public void An_open_ring_keeps_its_columns() =>
        Assert.DoesNotContain("ACCESS", ClusterTables.Status(Reports.RingOf(2).Report()));

    [Fact]
    public void The_status_shows_open_nodes_different_files_and_expired_certificates()
    {
        var status = ClusterTables.Status(Reports.RingOf(3).Report()
            .With("a:1", report => report with { Time = 1, Access = new(new('a', 64), 60_000, false) })
            .With("b:1", report => report with { Time = 1, Access = new(new('b', 64), 0, false) }));

        Assert.Matches("\na:1 .* a{12}  1970-01-01T00:01Z", status);
        Assert.Matches("\nc:1 .* open ", status);
        Assert.Contains("access.conf differs", status);
        Assert.Contains("of b:1 has expired", status);
        Assert.DoesNotContain("of a:1 has expired", status);
    }
}
