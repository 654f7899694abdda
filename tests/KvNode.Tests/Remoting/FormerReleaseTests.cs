using System.Net;
using System.Net.Sockets;
using KvNode.Remoting;
using KvTesting.Network;

namespace KvNode.Tests.Remoting;

public sealed class FormerReleaseTests
{
    [Fact]
    public async Task A_node_of_the_former_release_is_recognised()
    {
        using var node = new FormerNode();

        Assert.True(await Ask(node.Address, TimeSpan.FromSeconds(20)));
    }

    [Fact]
    public async Task A_node_that_is_down_is_not_of_the_former_release()
    {
        string address;
        using (var node = new FormerNode())
            address = node.Address;

        Assert.False(await Ask(address, TimeSpan.FromSeconds(20)));
    }

    [Fact]
    public async Task A_silent_node_is_not_of_the_former_release() => Assert.False(await AskOneThat(_ => { }));

    [Fact]
    public async Task A_node_that_closes_the_connection_is_not_of_the_former_release() =>
        Assert.False(await AskOneThat(client => client.Dispose()));

    [Theory]
    [InlineData("a TLS alert", new byte[] { 0x15, 3, 3, 0, 2, 2, 10 })]
    [InlineData("a frame of another kind", new byte[] { 4, 0, 0, 0, 2, 6, 0, 0 })]
    [InlineData("a refusal of a length that cannot be", new byte[] { 0, 0, 0, 0x7f, 3, 6, 0 })]
    public async Task A_node_with_another_answer_is_not_of_the_former_release(string what, byte[] answer) =>
        Assert.False(await AskOneThat(client => client.GetStream().Write(answer)), what);

    private static async Task<bool> AskOneThat(Action<TcpClient> answers)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var asked = Ask($"127.0.0.1:{((IPEndPoint)listener.LocalEndpoint).Port}", TimeSpan.FromMilliseconds(500));
        using var client = await listener.AcceptTcpClientAsync();
        answers(client);
        return await asked;
    }

    private static Task<bool> Ask(string address, TimeSpan patience) =>
        new FormerRelease(null, patience, TimeProvider.System).RunsAtAsync(address);
}
