namespace KvBench.Clients;

/// <summary>
/// Asks one server, one request at a time, unless callers may share it. It connects at the first request; disposal
/// fails an open one.
/// </summary>
internal interface IStoreClient : IDisposable
{
    /// <summary>A broken connection is a failed answer, not an exception.</summary>
    ValueTask<Answer> Ask(Request request);
}
