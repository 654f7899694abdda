using System.Net;

namespace KvExtensions.Tests.Support;

/// <summary>Stands between a client and its nodes, where a test can hold back, lose or count what passes.</summary>
internal sealed class Interceptor
{
    private Rule? _nextWrite;
    private int _writes;
    private int _passUntil;

    /// <param name="send">Sends the request to its node.</param>
    public delegate Task<HttpResponseMessage> Rule(HttpRequestMessage request, Func<Task<HttpResponseMessage>> send);

    /// <summary>For every request that <see cref="OnNextWrite"/> does not take.</summary>
    public Rule? Always { get; set; }

    public int Writes => Volatile.Read(ref _writes);

    public static bool IsWrite(HttpRequestMessage request) => request.Method != HttpMethod.Get;

    public static Task<HttpResponseMessage> Refuse() => Task.FromResult(
        new HttpResponseMessage(HttpStatusCode.Forbidden)
        {
            Content = new StringContent("""{"type":"urn:akka-kv:problem:forbidden"}"""),
        });

    public void OnNextWrite(Rule rule) => _nextWrite = rule;

    /// <summary>So many writes pass before the rule for the next write applies.</summary>
    public void LetPass(int writes) => _passUntil = Writes + writes;

    public void BeforeNextWrite(Func<Task> act) => OnNextWrite(async (_, send) =>
    {
        await act();
        return await send();
    });

    /// <summary>The node applies the write, and the client never hears of it.</summary>
    public void LoseNextAnswer(Func<Task>? meanwhile = null) => OnNextWrite(async (_, send) =>
    {
        (await send()).Dispose();
        await (meanwhile?.Invoke() ?? Task.CompletedTask);
        throw new IOException("The answer was lost");
    });

    /// <summary>The write leaves the client, and does not reach its node.</summary>
    /// <returns>A copy of it, to deliver late.</returns>
    public Task<HttpRequestMessage> LoseNextWrite(Func<Task>? meanwhile = null)
    {
        var lost = new TaskCompletionSource<HttpRequestMessage>(TaskCreationOptions.RunContinuationsAsynchronously);
        OnNextWrite(async (request, _) =>
        {
            var copy = new HttpRequestMessage(request.Method, request.RequestUri)
            {
                Content = new ByteArrayContent(await request.Content!.ReadAsByteArrayAsync()),
            };
            foreach (var (name, values) in request.Headers)
                copy.Headers.Add(name, values);
            lost.SetResult(copy);
            await (meanwhile?.Invoke() ?? Task.CompletedTask);
            throw new IOException("The request was lost");
        });
        return lost.Task;
    }

    public DelegatingHandler NewHandler() => new Handler(this);

    private sealed class Handler(Interceptor owner) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
        {
            var rule = owner.Always;
            if (IsWrite(request) && Interlocked.Increment(ref owner._writes) > owner._passUntil)
                rule = Interlocked.Exchange(ref owner._nextWrite, null) ?? rule;
            return rule is null ? base.SendAsync(request, token) : rule(request, () => base.SendAsync(request, token));
        }
    }
}
