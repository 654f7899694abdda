using System.Collections.Concurrent;
using System.Net;
using System.Web;
using KvCommands.Tests.Bulk;

namespace KvCommands.Tests.Snapshots;

/// <summary>Puts <c>/v0/view</c> in front of a ring. Its views are numbered from 1, and hide nothing.</summary>
internal sealed class FakeViews(FakeRing ring) : DelegatingHandler(ring)
{
    private readonly ConcurrentQueue<string> _calls = new();
    private int _opened;

    /// <summary>Whether the ring has written a transaction.</summary>
    public bool AreNeeded { get; set; }

    public ConcurrentDictionary<int, bool> Open { get; } = new();

    /// <summary>Gets a call: "check", "keys", "open", "page 1" (0 = no view), "renew 1" or "close 1".</summary>
    public Func<string, HttpResponseMessage?> Fault { get; set; } = _ => null;

    /// <summary>What every view lists as its images: each key, and whether it had no value.</summary>
    public ConcurrentDictionary<string, bool> Images { get; } = new();

    /// <summary>Of every image with a value. The ring gives each put the version 1.</summary>
    public int ImageVersion { get; set; } = 1;

    /// <summary>The calls so far to <c>/v0/view</c>.</summary>
    public IEnumerable<string> Calls => _calls;

    /// <summary>For each request to open a view, whether it was for a backup.</summary>
    public ConcurrentQueue<bool> AreForBackup { get; } = new();

    public static HttpResponseMessage Answer(int status, object body) =>
        new((HttpStatusCode)status) { Content = JsonContent.Create(body) };

    public static HttpResponseMessage Problem(int status, string name, string detail = "as the test wishes") =>
        Answer(status, new { type = $"urn:akka-kv:problem:{name}", detail });

    public KvClient Connect() => new(new KvClientOptions().WithNodes(ring.Urls), new HttpClient(this));

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
    {
        var query = HttpUtility.ParseQueryString(request.RequestUri!.Query);
        var id = query["id"] ?? query["view"];
        var view = id is null ? 0 : Convert.ToInt32(id, 16);
        if (request.RequestUri.AbsolutePath == "/v0/view" && request.Method == HttpMethod.Post)
            AreForBackup.Enqueue(query["backup"] == "1");
        if (request.RequestUri.AbsolutePath == "/v0/view")
            return Run(request.Method.Method, view);
        if (query["limit"] == "1" && Fault("check") is { } refusal)
            return refusal;
        if (query["values"] != "1" && query["images"] != "1")
        {
            var isOfKeys = request.RequestUri.AbsolutePath == "/v0/keys" && query["limit"] != "1";
            return (isOfKeys ? Fault("keys") : null) ?? await base.SendAsync(request, token);
        }

        if (Fault($"page {view}") is { } fault)
            return fault;
        if (id is not null && !Open.ContainsKey(view))
            return Problem(410, "view-closed");
        var page = query["images"] == "1" ? ImagePage() : await base.SendAsync(request, token);
        if (id is not null)
            page.Headers.Add("Kv-View", id);
        return page;
    }

    private HttpResponseMessage ImagePage() => Answer(200, new
    {
        entries = Images.Where(image => !image.Value)
            .Select(image => new { image.Key, version = $"{ImageVersion:x16}" }),
        absent = Images.Where(image => image.Value).Select(image => image.Key),
    });

    private HttpResponseMessage Run(string method, int view)
    {
        var call = method switch { "POST" => "open", "PUT" => $"renew {view}", _ => $"close {view}" };
        _calls.Enqueue(call);
        if (Fault(call) is { } fault)
            return fault;
        if (method == "POST")
            return AreNeeded ? OpenNext() : Problem(409, "view-not-needed");
        if (method == "PUT" && !Open.ContainsKey(view))
            return Problem(410, "view-closed");
        if (method == "DELETE")
            Open.TryRemove(view, out _);
        return new(HttpStatusCode.NoContent);
    }

    private HttpResponseMessage OpenNext()
    {
        Open[++_opened] = true;
        return Answer(201, new { view = $"{_opened:x16}" });
    }
}
