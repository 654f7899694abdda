using System.Net.Sockets;

namespace KvPlatform.Tests;

public sealed class ReservedPortsTests
{
    [Theory]
    [InlineData(SocketError.AccessDenied, true, true)]
    [InlineData(SocketError.AccessDenied, false, false)]
    [InlineData(SocketError.AddressAlreadyInUse, true, false)]
    public void Only_a_port_that_Windows_denies_may_be_reserved(SocketError error, bool onWindows, bool isAdvised)
    {
        var failure = new IOException("cannot listen", new SocketException((int)error));

        var message = ReservedPorts.Explain(failure, onWindows);

        Assert.StartsWith("cannot listen", message);
        Assert.Equal(isAdvised, message.Contains("excludedportrange"));
    }
}
