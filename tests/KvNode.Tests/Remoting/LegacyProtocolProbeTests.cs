using System.Net;
using System.Net.Sockets;
using KvNode.Remoting;
using KvTesting.Network;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Remoting;

public sealed class LegacyProtocolProbeTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task A_node_of_the_legacy_release_is_recognised()
    {
        using var node = new LegacyNode();

        Assert.True(await Ask(node.Address));
    }

    [Fact]
    public async Task A_node_that_is_down_is_not_of_the_legacy_release()
    {
        string address;
        using (var node = new LegacyNode())
            address = node.Address;

        Assert.False(await Ask(address));
    }

    [Fact]
    public async Task A_silent_node_is_not_of_the_legacy_release() =>
        Assert.False(await AskOneThat(_ => _time.Advance(Patience)));

    [Fact]
    public async Task A_node_that_closes_the_connection_is_not_of_the_legacy_release() =>
        Assert.False(await AskOneThat(client => client.Dispose()));

    [Theory]
    [InlineData("a TLS alert", new byte[] { 0x15, 3, 3, 0, 2, 2, 10 })]
    [InlineData("a frame of another kind", new byte[] { 4, 0, 0, 0, 2, 6, 0, 0 })]
    [InlineData("a refusal of a length that cannot be", new byte[] { 0, 0, 0, 0x7f, 3, 6, 0 })]
    public async Task A_node_with_another_answer_is_not_of_the_legacy_release(string what, byte[] answer) =>
        Assert.False(await AskOneThat(client => client.GetStream().Write(answer)), what);

    private async Task<bool> AskOneThat(Action<TcpClient> answers)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var asked = Ask($"127.0.0.1:{((IPEndPoint)listener.LocalEndpoint).Port}");
        using var client = await listener.AcceptTcpClientAsync();
        answers(client);
        return await asked;
    }

    private Task<bool> Ask(string address) =>
        new LegacyProtocolProbe(null, Patience, _time).RunsAtAsync(address).WaitAsync(Eventually.Patience);
}
