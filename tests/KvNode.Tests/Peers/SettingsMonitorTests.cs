using KvMessages.Peer;
using KvNode.Peers;

namespace KvNode.Tests.Peers;

public sealed class SettingsMonitorTests : ActorTest
{
    private readonly SettingsMonitor _monitor;

    public SettingsMonitorTests() => _monitor = MonitorOf();

    [Theory]
    [InlineData("kv.clock.max-drift=90s", "kv.clock.max-drift is 90s there and 1m here")]
    [InlineData("kv.tombstones.gc-grace=1h", "kv.tombstones.gc-grace is 1h there and 10d here")]
    [InlineData("kv.repair.interval=off", "kv.repair.interval is off there and 10m here")]
    [InlineData("kv.cluster.sharding=off", "kv.cluster.sharding is off there and on here")]
    [InlineData("akka.remote.dot-netty.tcp.maximum-frame-size=128000b", "maximum-frame-size is 128000b there")]
    [InlineData("kv.storage.durability=async", "kv.storage.durability is async there and fsync here")]
    [InlineData("kv.audit.write-prefixes=[\"\"]", "kv.audit.write-prefixes is [\"\"] there and [] here")]
    [InlineData("kv.audit.read-prefixes=b/,a/", "kv.audit.read-prefixes is [\"a/\", \"b/\"] there and [] here")]
    public void A_difference_is_logged_once_and_so_is_its_end(string setting, string told)
    {
        EventFilter.Warning(contains: told).ExpectOne(() =>
        {
            _monitor.Hear(AnswerOf(setting));
            _monitor.Hear(AnswerOf(setting));
        });

        EventFilter.Info(contains: "b:1 agrees with this node's again").ExpectOne(() => _monitor.Hear(AnswerOf()));
    }

    [Fact]
    public void Other_spellings_harmless_keys_and_other_releases_are_no_difference() =>
        EventFilter.Warning().Expect(0, TimeSpan.FromMilliseconds(100), () =>
        {
            _monitor.Hear(AnswerOf("kv.clock.max-drift=60000ms", "kv.http.max-value-size=1KiB", "kv.hints.window=1h"));
            _monitor.Hear(new PeerAlive("b:1", 1));
            _monitor.Hear(new PeerAlive("b:1", 1) { Settings = "kv.of-a-later-release=1\nno setting" });
        });

    [Fact]
    public void Audited_prefixes_are_compared_by_the_keys_that_they_cover()
    {
        static string Setting(string prefixes) => $"kv.audit.write-prefixes={prefixes}";
        var many = string.Join(',', Enumerable.Range(0, 500).Select(i => $"tenant{i}/"));

        Assert.Equal(MonitorOf(Setting("a,b")).Text, MonitorOf(Setting("b,ab,a,b")).Text);
        Assert.NotEqual(MonitorOf(Setting($"{many},x")).Text, MonitorOf(Setting($"{many},y")).Text);
        Assert.InRange(MonitorOf(Setting(many)).Text.Length, 1, 500);
    }

    [Theory]
    [InlineData("kv.access.enforce=off", "kv.access.enforce is off there and on here")]
    [InlineData("kv.access.plain=on", "kv.access.plain is on there and off here")]
    public void Secured_nodes_compare_their_access_control(string setting, string told)
    {
        const string Secured = "kv.access.folder=secure";
        var monitor = MonitorOf(Secured);

        EventFilter.Warning(contains: told).ExpectOne(() => monitor.Hear(AnswerOf(Secured, setting)));
    }

    [Fact]
    public void A_release_or_a_node_that_announces_no_audit_settings_is_no_difference()
    {
        var monitor = MonitorOf("kv.audit.write-prefixes=a");

        EventFilter.Warning().Expect(0, TimeSpan.FromMilliseconds(100), () =>
        {
            monitor.Hear(new PeerAlive("b:1", 1) { Settings = "kv.clock.max-drift=1m\nkv.cluster.sharding=on" });
            monitor.Hear(AnswerOf("kv.http.enabled=off", "kv.access.enforce=off"));
        });
    }

    private PeerAlive AnswerOf(params string[] settings) => new("b:1", 1) { Settings = MonitorOf(settings).Text };

    private SettingsMonitor MonitorOf(params string[] settings) =>
        new(NodeSettings.Read(ConfigLayers.Load([], settings)).Common, Sys.Log);
}
