using System.Text.Json;

namespace KvMessages.Admin;

/// <summary>A node's latest slow requests. Thread-safe; other requests never come here.</summary>
internal sealed class SlowLog
{
    public const int Capacity = 128;

    private readonly Lock _lock = new();
    private readonly Queue<SlowRequest> _requests = [];

    /// <summary>Raised on the request's thread.</summary>
    public event Action<SlowRequest>? Added;

    public void Add(SlowRequest request)
    {
        lock (_lock)
        {
            if (_requests.Count == Capacity)
                _requests.Dequeue();
            _requests.Enqueue(request);
        }

        Added?.Invoke(request);
    }

    /// <param name="bytes">The older requests are left out if their JSON would exceed this.</param>
    public SlowReport Report(SlowNode node, int bytes)
    {
        SlowRequest[] requests;
        lock (_lock)
            requests = [.. _requests];
        var newest = Enumerable.Reverse(requests).Select(request => request with { Node = node.Node });
        return new([node], [.. newest.TakeWhile(request => (bytes -= SizeOf(request)) >= 0)]);
    }

    private static int SizeOf(SlowRequest request) =>
        JsonSerializer.SerializeToUtf8Bytes(request, AdminJson.Default.SlowRequest).Length + 1;
}
