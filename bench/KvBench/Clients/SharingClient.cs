namespace KvBench.Clients;

/// <summary>
/// Lets the gets or the puts of many callers share requests, as <c>AutoBatch</c> does, for the CPU time of a
/// <see cref="NodeClient"/>. Its places do not expire, since the benchmark's nodes are near and do not hang.
/// </summary>
/// <param name="servers">Each opens a connection to one node. Requests take them in turn.</param>
internal sealed class SharingClient(IReadOnlyList<Func<IStoreClient>> servers) : IStoreClient
{
    private const int Places = 2;
    private const int MaxCalls = 32;

    private static readonly Answer NoResult = new("a call in a shared request has no result");

    private readonly Lock _gate = new();
    private readonly List<IStoreClient> _connections = [];
    private readonly Stack<IStoreClient>[] _idle = [.. servers.Select(_ => new Stack<IStoreClient>())];
    private readonly List<Waiting> _waiting = [];
    private int _taken;
    private int _turn;

    public ValueTask<Answer> Ask(Request request)
    {
        lock (_gate)
        {
            if (_taken >= Places)
            {
                _waiting.Add(new(request));
                return new(_waiting[^1].Task);
            }

            _taken++;
        }

        return AskInPlace(request);
    }

    public void Dispose()
    {
        lock (_gate)
            _connections.ForEach(connection => connection.Dispose());
    }

    private async ValueTask<Answer> AskInPlace(Request request)
    {
        var answer = await Send(request);
        FreePlace();
        return answer;
    }

    private void FreePlace()
    {
        List<Waiting[]> requests;
        lock (_gate)
        {
            if (--_taken >= Places || _waiting.Count == 0)
                return;
            var keys = new HashSet<string>();
            var isFirstOfKey = _waiting.ToLookup(call => keys.Add(call.Key));
            requests = [.. isFirstOfKey[true].Chunk(MaxCalls), .. isFirstOfKey[false].Chunk(1)];
            _taken += requests.Count(calls => calls.Length > 1);
            _waiting.Clear();
        }

        foreach (var calls in requests)
            _ = calls is [var lone] ? SendAlone(lone) : SendTogether(calls);
    }

    private async Task SendAlone(Waiting call) => call.SetResult(await Send(call.Request));

    private async Task SendTogether(Waiting[] calls)
    {
        var hasPlace = true;
        var whole = await Send(new SharedBatch(Array.ConvertAll(calls, call => call.Request), End));
        foreach (var (index, _) in calls.Index().Where(call => !call.Item.Task.IsCompleted))
            End(index, whole.IsSuccess ? NoResult : whole);

        void End(int index, Answer answer)
        {
            if (hasPlace)
                FreePlace();
            hasPlace = false;
            calls[index].SetResult(answer);
        }
    }

    private async ValueTask<Answer> Send(Request request)
    {
        int server;
        IStoreClient? connection;
        lock (_gate)
        {
            server = _turn = (_turn + 1) % servers.Count;
            if (!_idle[server].TryPop(out connection))
                _connections.Add(connection = servers[server]());
        }

        var answer = await connection.Ask(request);
        lock (_gate)
            _idle[server].Push(connection);
        return answer;
    }

    /// <summary>Its caller continues on the sockets' thread, as after a request of its own.</summary>
    private sealed class Waiting(Request request) : TaskCompletionSource<Answer>
    {
        public Request Request => request;

        public string Key => request is Put put ? put.Key : ((Get)request).Key;
    }
}
