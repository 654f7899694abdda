using KvMessages.Peer;
using KvNode.Peers;

namespace KvNode.Tests.Peers;

public sealed class ReleaseGateTests
{
    private readonly ReleaseGate _gate = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true, PeerProtocol.Current)]
    [InlineData(false, PeerProtocol.None)]
    [InlineData(true, PeerProtocol.None, PeerProtocol.Current)]
    [InlineData(false, PeerProtocol.Current, PeerProtocol.None)]
    public void A_node_is_admitted_if_its_latest_message_had_a_protocol_number(bool isAdmitted, params uint[] heard)
    {
        foreach (var protocol in heard)
            _gate.TryAdmit("b:1", protocol);

        Assert.Equal(isAdmitted, _gate.Admits("b:1"));
    }

    [Fact]
    public void A_start_beside_an_older_member_ends_with_its_name_and_both_ways()
    {
        _gate.TryAdmit("b:1", PeerProtocol.None);
        _gate.ThrowIfRefused(["a:1", "c:1"]);

        var refusal = Assert.Throws<IOException>(() => _gate.ThrowIfRefused(["a:1", "b:1"]));

        Assert.Matches("the member b:1 .* upgrade all nodes to 1.1.0-alpha.0.2418 first, or stop all", refusal.Message);
    }
}
