using KvNode.Remoting.Tls;

namespace KvNode.Tests.Remoting;

public sealed class PeerTlsTests
{
    [Fact]
    public void A_connection_that_closes_just_before_a_handshake_fails_like_any_closed_one()
    {
        var connection = new MemoryStream();
        connection.Dispose();

        Assert.Throws<IOException>(() => PeerTls.Wrap(connection));
    }
}
