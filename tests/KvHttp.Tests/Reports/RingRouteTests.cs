using KvHttp.Reports;

namespace KvHttp.Tests.Reports;

public sealed class RingRouteTests
{
    [Fact]
    public async Task A_node_reports_its_present_zone_and_partitions_even_when_it_is_not_ready()
    {
        var share = new RingShare(null, []);
        await using var listener = await Listener.StartAsync(adapt: node => node with { Share = () => share });
        listener.Health.Ready = false;

        var before = await listener.SendAsync("GET", "/v0/ring");
        share = new("eu-1a", [0, 7, 255]);
        var after = await listener.SendAsync("GET", "/v0/ring");

        Assert.Equal("""{"partitions":[]}""", before.Text);
        Assert.Equal("""{"zone":"eu-1a","partitions":[0,7,255]}""", after.Text);
        Assert.Equal((200, "no-store"), (after.Status, after["Cache-Control"]));
    }
}
