using KvHttp.Metrics;

namespace KvHttp.Tests.Metrics;

public sealed class MetricNameTests
{
    [Theory]
    [InlineData("kv.requests", "{request}", true, "kv_requests_total")]
    [InlineData("dotnet.process.cpu.time", "s", true, "dotnet_process_cpu_time_seconds_total")]
    [InlineData("kv.memtable", "By", false, "kv_memtable_bytes")]
    [InlineData("kv.memtable.bytes", "By", false, "kv_memtable_bytes")]
    [InlineData("kv.fill", "1", false, "kv_fill_ratio")]
    [InlineData("kv.tries", "1", true, "kv_tries_total")]
    [InlineData("kv.peer.open-questions", null, false, "kv_peer_open_questions")]
    public void A_name_ends_in_its_unit_and_a_counter_adds_total(
        string instrument, string? unit, bool isCounter, string name) =>
        Assert.Equal(name, MetricName.Of(instrument, unit, isCounter));
}
