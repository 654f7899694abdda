using System.Threading.Channels;

namespace Akka.Kv.Client.Tests.Scripted.Sharing;

/// <summary>Nodes that hold every store request until the test answers it. The client's clock stands still.</summary>
internal sealed class HeldNodes : HttpMessageHandler
{
    private readonly Channel<HeldRequest> _requests = Channel.CreateUnbounded<HeldRequest>();

    public FakeTimeProvider Time { get; } = new();

    /// <summary>A batch finds no connection, so its body is never taken.</summary>
    public bool RefusesConnections { get; set; }

    /// <summary>Runs while a batch waits for its connection, before its body is taken.</summary>
    public Func<Task> Connecting { get; set; } = () => Task.CompletedTask;

    public bool HasRequest => _requests.Reader.Count > 0;

    /// <summary>A call has 15 s, and an attempt 5 s.</summary>
    public KvClient Connect(string options = "http://a.test;AutoBatch=true") => new(
        new KvClientOptions { TimeProvider = Time }.WithConnectionString(options),
        new HttpClient(this, disposeHandler: false));

    public Task<HeldRequest> Next() => _requests.Reader.ReadAsync().AsTask().WaitAsync(Clients.Patience);

    /// <summary>By their <see cref="HeldRequest.Keys"/>, for requests that come in no fixed order.</summary>
    public async Task<Dictionary<string, HeldRequest>> Next(int count)
    {
        var requests = new Dictionary<string, HeldRequest>();
        while (requests.Count < count && await Next() is var request)
            requests.Add(request.Keys, request);
        return requests;
    }

    /// <summary>Takes both permits of a kind with calls that leave alone.</summary>
    public async Task<HeldRequest[]> Occupy(Func<string, Task> call)
    {
        _ = call("lone1");
        var first = await Next();
        _ = call("lone2");
        return [first, await Next()];
    }

    /// <summary>Lets the permits expire.</summary>
    public void Expire() => Time.Advance(TimeSpan.FromMilliseconds(10));

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var path = request.RequestUri!.AbsolutePath;
        if (path is "/health/ready")
            return new();
        if (path is "/v0/ring")
            return new() { Content = new StringContent("""{"partitions":[]}""") };
        if (path is "/v0/batch" && RefusesConnections)
            throw new HttpRequestException("Connection refused");
        if (path is "/v0/batch")
            await Connecting();
        var held = await HeldRequest.Of(request, cancellationToken);
        _requests.Writer.TryWrite(held);
        return await held.Response.WaitAsync(cancellationToken);
    }
}
