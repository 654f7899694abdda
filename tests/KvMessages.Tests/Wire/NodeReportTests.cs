using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using KvMessages.Admin;
using KvMessages.Sampling;
using Proto = KvMessages.Wire.Proto;

namespace KvMessages.Tests.Wire;

/// <summary>Reports of other releases.</summary>
public sealed class NodeReportTests
{
    private static readonly NodeReport Report = (NodeReport)Samples.All["NodeReport"];

    [Fact]
    public void Extra_fields_of_a_later_release_are_skipped() =>
        MessageAssert.Same(Report, Read(json => json["mood"] = new JsonArray("good", 5)));

    [Fact]
    public void A_report_that_lacks_its_node_is_refused_with_a_reason() => Assert.Contains(
        "address", Assert.Throws<SerializationException>(() => Read(json => json.Remove("address"))).Message);

    [Fact]
    public void A_report_without_a_list_where_one_belongs_is_refused_with_a_reason() => Assert.Contains(
        "Peers", Assert.Throws<SerializationException>(() => Read(json => json["peers"] = null)).Message);

    [Fact]
    public void An_overload_travels_beside_the_JSON_that_older_releases_read()
    {
        var clients = new Ranking([new(new("", "shop"), new LoadCounts { Writes = 70 }, Uncounted: 0)], Unlisted: 0);
        var bytes = MessageFormat.Write(Report with { Overload = new RefusedWork(5, 90, clients) });

        var overload = ((NodeReport)MessageFormat.Read(bytes, "NR")).Overload!;
        Assert.Equal((5L, 90L), (overload.Requests, overload.Cost));
        Assert.Equal(("shop", 70L), overload.LargestClient);
        Assert.Equal(ToProto.Map(Report).Json, Proto.NodeReport.Parser.ParseFrom(bytes).Json);
    }

    [Fact]
    public void Slow_requests_watches_and_work_travel_beside_the_JSON_that_monitors_read()
    {
        var request = new SlowRequest(7, 300, "::1", "put", 5, SlowSteps.None, ["b:1"]) { Key = "k\u00e9" };
        var watches = new Ranking([new(new("shop", "::1"), new LoadCounts { Reads = 3 }, 0)], 0);
        var total = new LoadCounts(1, 0, 0, 9) { Keys = 4, Surcharge = -1024 };
        var bytes = MessageFormat.Write(Report with
        {
            Slow = new([new("a:1")], [request]),
            FullWatches = new(4, "shop", 3),
            Load = new(total, Ranking.Empty, Ranking.Empty) { Watches = watches },
        });

        var report = (NodeReport)MessageFormat.Read(bytes, "NR");
        Assert.Equivalent(request, Assert.Single(report.Slow!.Requests), strict: true);
        Assert.Equal((new FullLimit(4, "shop", 3), total), (report.FullWatches, report.Load!.Total));
        Assert.Equal(watches.Rows, report.Load.Watches.Rows);
        Assert.Equal(ToProto.Map(Report).Json, Proto.NodeReport.Parser.ParseFrom(bytes).Json);
    }

    private static object Read(Action<JsonObject> change)
    {
        var json = JsonSerializer.SerializeToNode(Report, AdminJson.Default.NodeReport)!.AsObject();
        change(json);
        var message = new Proto.NodeReport { Json = ByteString.CopyFrom(json.ToJsonString(), Encoding.UTF8) };
        return MessageFormat.Read(message.ToByteArray(), "NR");
    }
}
