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

    private PeerAlive AnswerOf(params string[] settings) => new("b:1", 1) { Settings = MonitorOf(settings).Text };

    private SettingsMonitor MonitorOf(params string[] settings) =>
        new(NodeSettings.Read(ConfigLayers.Load([], settings)).Common, Sys.Log);
}
