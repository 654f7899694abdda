using KvNode.Hosting;

namespace KvNode.Tests.Remoting;

public sealed class BindSettingsTests
{
    private const string Tcp = "akka.remote.dot-netty.tcp";

    [Theory]
    [InlineData("a.test:4053 a.test:0", "kv.node.host=a.test")]
    [InlineData("0.0.0.0:7 a.test:4053", "kv.node.host=a.test", "kv.node.bind-host=0.0.0.0", "kv.node.bind-port=7")]
    [InlineData("0.0.0.0:4053 a.test:0", "kv.node.host=a.test", Tcp + ".hostname=0.0.0.0")]
    [InlineData("0.0.0.0:4053 a.test:0", Tcp + ".public-hostname=A.test", Tcp + ".hostname=0.0.0.0")]
    [InlineData(":4053 a.test:0", Tcp + ".public-hostname=a.test", Tcp + ".hostname=\"\"")]
    public void A_node_listens_on_one_address_and_announces_another(string expected, params string[] given)
    {
        var settings = NodeSettings.Read(ConfigLayers.Load([], given));

        var tcp = AkkaLayer.For(settings).GetConfig(Tcp);

        Assert.Equal(("a.test:4053", "*"), (settings.Address, settings.Http.Host));
        Assert.Equal(
            expected,
            $"{tcp.GetString("hostname")}:{tcp.GetInt("port")} "
            + $"{tcp.GetString("public-hostname")}:{tcp.GetInt("public-port")}");
    }

    [Theory]
    [InlineData("--bind-host '0.0.0.0'", "kv.node.host=0.0.0.0")]
    [InlineData("--bind-host '::'", "kv.node.host=\"::\"")]
    [InlineData("--bind-host '*'", "kv.node.host=\"*\"")]
    [InlineData("Both are the name", "kv.node.host=a.test", Tcp + ".public-hostname=b.test")]
    [InlineData("without a port", "kv.node.bind-host=\"0.0.0.0:7\"")]
    [InlineData("needs a fixed kv.node.remote-port", "kv.node.bind-port=7", "kv.node.remote-port=0")]
    [InlineData("needs a fixed kv.cluster.port", "kv.cluster.bind-port=7")]
    public void An_address_that_peers_cannot_dial_is_refused_with_advice(string advice, params string[] given) =>
        Assert.Contains(
            advice, Assert.Throws<SettingsException>(() => NodeSettings.Read(ConfigLayers.Load([], given))).Message);
}
