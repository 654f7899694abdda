using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace KvHttp.Connections;

/// <summary>
/// Lets a client half-close its connection and still get its responses, as <c>printf ... | nc -N</c> does. Kestrel
/// treats the end of the input as a disconnect and drops what it has read. Here it sees the end only after all earlier
/// bytes, so it responds and then closes. A client that has really gone is detected on the next write.
/// </summary>
internal static class HalfClose
{
    public static ConnectionDelegate Allow(ConnectionDelegate next) => connection =>
    {
        connection.ConnectionClosed = CancellationToken.None;
        var slot = connection.Features.GetRequiredFeature<ConnectionSlot>();
        connection.Transport =
            new DuplexPipe(new LateEndReader(connection.Transport.Input, slot), connection.Transport.Output);
        return next(connection);
    };
}
