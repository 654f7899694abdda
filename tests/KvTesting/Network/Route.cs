namespace KvTesting.Network;

/// <summary>Where a <see cref="TcpProxy"/> leads one connection, and what happens to its bytes on the way.</summary>
/// <param name="Port">The port of the server, on loopback.</param>
public sealed record Route(int Port)
{
    /// <summary>
    /// Sees each chunk of one direction, and an empty one when the sender closes. Nothing more is read in that
    /// direction while the hook waits. It closes the connection by throwing an <see cref="IOException"/>.
    /// </summary>
    /// <param name="end">Is cancelled when the proxy is disposed.</param>
    /// <returns>The bytes to pass on.</returns>
    public delegate Task<byte[]> Hook(byte[] bytes, CancellationToken end);

    public Hook? ToServer { get; init; }

    public Hook? ToCaller { get; init; }

    /// <summary>
    /// The latency of each direction, which is read anew for each chunk. Like a long cable, it does not limit
    /// throughput.
    /// </summary>
    public Func<TimeSpan>? Delay { get; init; }
}
