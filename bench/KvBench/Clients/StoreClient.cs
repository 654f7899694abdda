namespace KvBench.Clients;

/// <summary>One connection to a store, with one request at a time.</summary>
internal abstract class StoreClient(Uri server) : IDisposable
{
    public Wire Wire { get; } = new(server);

    public abstract void Send(Request request);

    /// <summary>Reads from the socket once, which blocks unless bytes have arrived.</summary>
    /// <returns>Null unless these bytes complete an answer.</returns>
    /// <exception cref="IOException">The server has closed the connection, or has broken the protocol.</exception>
    public abstract Answer? Receive();

    /// <summary>Sends a request and waits for its answer.</summary>
    public Answer Ask(Request request)
    {
        Send(request);
        return AwaitAnswer();
    }

    public void Dispose() => Wire.Dispose();

    protected Answer AwaitAnswer()
    {
        while (true)
        {
            if (Receive() is { } answer)
                return answer;
        }
    }
}
