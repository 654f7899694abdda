namespace KvNode.Tests.Ring;

public sealed class NodeAddressTests
{
    [Theory]
    [InlineData("db-1:4053", "DB-1:4053")]
    [InlineData("db-1.example.com:4053", "Db-1.Example.COM.:4053")]
    [InlineData("kv_node_1:4053", "kv_node_1:4053")]
    [InlineData("xn--bcher-kva.example:4053", "BÜCHER.example:4053")]
    [InlineData("127.0.0.1:4053", "127.0.0.1:04053")]
    [InlineData("[::1]:4053", "[0:0:0:0:0:0:0:1]:4053")]
    [InlineData("[2001:db8::1]:4053", "[2001:0DB8::0001]:4053")]
    public void Different_spellings_of_an_address_are_equal(string canonical, string text)
    {
        Assert.Equal(canonical, NodeAddress.Parse(text));
        Assert.Equal(canonical, NodeAddress.Parse(canonical));
    }

    [Theory]
    [InlineData("")]
    [InlineData("db-1")]
    [InlineData(":4053")]
    [InlineData("db-1:")]
    [InlineData("db-1:0")]
    [InlineData("db-1:65536")]
    [InlineData("db-1:+1")]
    [InlineData("db 1:4053")]
    [InlineData("db-1 :4053")]
    [InlineData("http://db-1:4053")]
    [InlineData("kv@db-1:4053")]
    [InlineData("db-1:4053/")]
    [InlineData("::1:4053")]
    [InlineData("[::1]")]
    [InlineData("[::1:4053")]
    [InlineData("[fe80::1%eth0]:4053")]
    [InlineData("10.0.0.256:4053")]
    [InlineData("10.0.0.1.2:4053")]
    [InlineData("010.0.0.1:4053")]
    [InlineData("*:4053")]
    public void An_invalid_address_is_not_parsed_and_stays_unchanged(string text)
    {
        Assert.Null(NodeAddress.Parse(text));
        Assert.Equal(text, NodeAddress.Canonical(text));
    }
}
