namespace KvNode.Tests.Peers;

public sealed class PeerTableTests : ActorTest
{
    [Fact]
    public void A_peer_is_found_by_its_address_as_Akka_writes_it()
    {
        var peers = new Stage(this).Peers;
        var other = new Address("akka.tcp", "kv", "B", 1);

        Assert.Equal("b:1", peers.FindOther($"{other.Host}:{other.Port}")!.Member.Address);
        Assert.Equal("b:1", peers.FindOther("B:1")!.Member.Address);
        Assert.Null(peers.FindOther("a:1"));
    }
}
